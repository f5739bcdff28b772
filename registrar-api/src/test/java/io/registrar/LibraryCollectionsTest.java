package io.registrar;

import static io.registrar.RequestKey.fingerprintOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A further field of a map is content in the application's class, and not in a library's. */
class LibraryCollectionsTest {
  @TempDir Path work;

  @ParameterizedTest
  @CsvSource({
    "org.acme.web, lib.jar, true",
    "io.other, lib.jar, true",
    "groovy.util, lib.jar, true",
    "org.apache.catalina.util, classes, true",
    "io.registrar.model, lib.jar, false",
    "org.acme.web, classes, false"
  })
  void whoseClassItIsDecides(String inPackage, String place, boolean counts) throws Exception {
    Path source =
        Files.writeString(
            work.resolve("Locked.java"),
            "package "
                + inPackage
                + "; public class Locked extends java.util.HashMap<String, String> {"
                + " boolean locked = true; { put(\"a\", \"b\"); } }");
    String classes = work.resolve("classes").toString();
    run("javac", "-proc:none", "-cp", classes, "-d", classes, source.toString());
    run("jar", "cf", work.resolve("lib.jar").toString(), "-C", classes, ".");

    try (var loader = new URLClassLoader(new URL[] {work.resolve(place).toUri().toURL()})) {
      Object map = loader.loadClass(inPackage + ".Locked").getConstructor().newInstance();
      if (counts) {
        assertThat(fingerprintOf(map)).isEqualTo(fingerprintOf(Map.of("a", "b")));
      } else {
        assertThatIllegalArgumentException()
            .isThrownBy(() -> Stream.of(map).map(RequestKey::fingerprintOf).toList())
            .withMessageContaining("'locked'");
      }
    }
  }

  private static void run(String tool, String... arguments) {
    assertThat(ToolProvider.findFirst(tool).orElseThrow().run(System.out, System.err, arguments))
        .isZero();
  }
}
