package io.registrar.archive;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.fixture.checkout.Checkout;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Asks Maven what a project without our parent, and so without its versions, gets. */
@Tag("long")
class EmbedderDependenciesTest {
  private static final List<String> ARTIFACTS =
      List.of(
          "registrar-api",
          "registrar-admin",
          "backend-leveldb",
          "backend-jdbc",
          "backend-zookeeper",
          "backend-replicated-log");
  private static final Pattern LIBRARY =
      Pattern.compile(":([^:]+):jar:(?:([^:]+):)?([^:]+):(?:compile|runtime)");
  private static final String POM =
      "<project><modelVersion>4.0.0</modelVersion><groupId>embedder</groupId>"
          + "<artifactId>%s</artifactId><version>1</version><packaging>pom</packaging>%s</project>";

  @TempDir private Path directory;
  @TempDir private Path unpacked;

  @Test
  void eachArtifactBringsTheVersionsThatAreTestedAndPacked() throws Exception {
    Path root = ProcessResult.unpack(unpacked);
    String version = root.getFileName().toString().replace("registrar-", "");
    Files.copy(Checkout.file("pom.xml"), directory.resolve("pom.xml"));
    StringBuilder modules = new StringBuilder();
    for (String ours : ARTIFACTS) {
      String dependency =
          "<dependencies><dependency><groupId>io.registrar</groupId><artifactId>"
              + ours
              + "</artifactId><version>"
              + version
              + "</version></dependency></dependencies>";
      modules.append(module("with-" + ours, String.format(Locale.ROOT, POM, ours, dependency)));
      Path pom = Checkout.file(ours.replace("registrar-admin", "admin") + "/pom.xml");
      modules.append(module(ours, Files.readString(pom)));
    }
    Path all = directory.resolve("all.xml");
    for (String forTests : List.of("tck", "tck-fault")) {
      modules.append(module(forTests, Files.readString(Checkout.file(forTests + "/pom.xml"))));
    }
    Files.writeString(
        all, String.format(Locale.ROOT, POM, "all", "<modules>" + modules + "</modules>"));

    ProcessResult maven =
        ProcessResult.of(
            System.getenv(),
            Path.of(System.getProperty("maven.home"), "bin", "mvn").toString(),
            "-B",
            "-q",
            "-f",
            all.toString(),
            "-DoutputFile=tree",
            "org.apache.maven.plugins:maven-dependency-plugin:3.11.0:tree");
    assertThat(maven.status()).as(maven.out() + maven.err()).isZero();
    for (String ours : ARTIFACTS) {
      String tree = Files.readString(directory.resolve("with-" + ours).resolve("tree"));
      assertThat(LIBRARY.matcher(tree).results())
          .hasSizeGreaterThan(5)
          .map(
              jar ->
                  jar.group(1)
                      + "-"
                      + jar.group(3)
                      + (jar.group(2) == null ? "" : "-" + jar.group(2)))
          .allSatisfy(jar -> assertThat(root.resolve("app/lib/" + jar + ".jar")).as(ours).exists());
    }
  }

  private String module(String name, String pom) throws Exception {
    Files.writeString(Files.createDirectory(directory.resolve(name)).resolve("pom.xml"), pom);
    return "<module>" + name + "</module>";
  }
}
