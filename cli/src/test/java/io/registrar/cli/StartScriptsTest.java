package io.registrar.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.fixture.checkout.Checkout;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The scripts in {@code bin/}, on a java that only repeats what it is told. */
class StartScriptsTest {
  private static final Path BIN = Checkout.file("bin");

  @TempDir private Path root;

  @BeforeEach
  void install() throws Exception {
    try (Stream<Path> scripts = Files.walk(BIN)) {
      for (Path script : scripts.toList()) {
        Files.copy(script, root.resolve("bin").resolve(BIN.relativize(script).toString()));
      }
    }
    Files.writeString(root.resolve("pom.xml"), "<project>\n  <revision>1</revision>\n</project>\n");
    Path java = Files.createDirectories(root.resolve("jdk/bin")).resolve("java");
    Files.writeString(java, "#!/bin/sh\necho \"$@\"\n");
    assertThat(java.toFile().setExecutable(true)).isTrue();
  }

  @ParameterizedTest
  @CsvSource({
    "reference-master, server/reference-master, reference-master",
    "agent-fleet, server/agent-fleet, agent-fleet",
    "scheduler, examples/scheduler, scheduler",
    "registrar, cli, registrar-cli"
  })
  void callersEnvironmentVariablesAreIgnored(String script, String folder, String module)
      throws Exception {
    Path target = root.resolve(folder).resolve("target");
    Files.createDirectories(target.resolve("lib"));
    Path jar = Files.createFile(target.resolve(module + "-1.jar"));
    ProcessBuilder builder =
        new ProcessBuilder(root.resolve("bin").resolve(script).toString(), "--help");
    builder.environment().put("JAVA_HOME", root.resolve("jdk").toString());
    List.of("folder", "java_options", "module", "target", "class_path", "root")
        .forEach(name -> builder.environment().put(name, "of-the-caller"));
    Process process = builder.redirectErrorStream(true).start();
    String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(process.waitFor()).as(said).isZero();
    assertThat(said)
        .contains(jar.toRealPath().toString(), "--help")
        .doesNotContain("of-the-caller");
  }
}
