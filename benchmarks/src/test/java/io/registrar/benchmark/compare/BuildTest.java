package io.registrar.benchmark.compare;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BuildTest {

  @Test
  void onlyABuildOfTheCurrentSourcesIsCompared(@TempDir Path checkout) throws IOException {
    Build build = new Build(checkout);
    assertThatThrownBy(build::requireCurrent).hasMessageContaining("is no checkout");

    Path master = Files.createDirectories(checkout.resolve(Build.MASTER));
    assertThatThrownBy(build::requireCurrent).hasMessageContainingAll("is not built", "mvn");

    Path sources = Files.createDirectories(checkout.resolve("backend-jdbc/src/main"));
    Path source = Files.createFile(sources.resolve("Changed.java"));
    Path libraries = Files.createDirectories(master.resolve("target/lib"));
    Files.setLastModifiedTime(source, FileTime.fromMillis(10_000));
    Files.setLastModifiedTime(libraries, FileTime.fromMillis(20_000));
    build.requireCurrent();

    Files.setLastModifiedTime(source, FileTime.fromMillis(30_000));
    assertThatThrownBy(build::requireCurrent).hasMessageContainingAll("Changed.java", "mvn");

    Path jar = Files.createFile(master.resolve("target/reference-master.jar"));
    Files.setLastModifiedTime(jar, FileTime.fromMillis(40_000));
    build.requireCurrent();
  }
}
