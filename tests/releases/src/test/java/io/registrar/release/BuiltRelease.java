package io.registrar.release;

import io.registrar.fixture.checkout.Checkout;
import io.registrar.fixture.checkout.ReleaseCheckout;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * A checkout of some version that has been built, and how its programs are started.
 *
 * @param checkout its directory
 */
record BuiltRelease(Path checkout) {
  /** The version that is being tested. */
  static BuiltRelease today() {
    return new BuiltRelease(Checkout.ROOT);
  }

  /**
   * The last release, built from git's history once in each directory, unless {@code
   * -Dregistrar.built.COMMIT} names a checkout.
   */
  static BuiltRelease last(Path directory) throws IOException, InterruptedException {
    return of(Release.last(), directory);
  }

  /** As {@link #last}, for any release. */
  static BuiltRelease of(Release release, Path directory) throws IOException, InterruptedException {
    return new BuiltRelease(
        ReleaseCheckout.built(
            Checkout.ROOT,
            release.commit(),
            directory,
            "-Punchecked",
            "-pl",
            ":reference-master",
            "-am"));
  }

  /** The command that starts a program: its module, and its main class. */
  List<String> command(String module, String mainClass, List<String> arguments) {
    return java(classPath(module), mainClass, arguments);
  }

  /** The command that starts a program of these tests on this version's libraries. */
  List<String> command(Class<?> main, List<String> arguments) throws URISyntaxException {
    List<String> classPath = classPath("reference-master");
    classPath.add(
        Path.of(main.getProtectionDomain().getCodeSource().getLocation().toURI()).toString());
    List<String> command = java(classPath, main.getName(), arguments);
    command.add(1, "-Dlogback.configurationFile=only-errors.xml");
    return command;
  }

  private List<String> classPath(String module) {
    Path target = checkout.resolve("server").resolve(module).resolve("target");
    List<String> classPath = new ArrayList<>(List.of(target.resolve("lib") + "/*"));
    try (Stream<Path> jars = Files.list(target)) {
      jars.map(Path::toString)
          .filter(jar -> jar.endsWith(".jar") && !jar.endsWith("-sources.jar"))
          .filter(jar -> !jar.endsWith("-javadoc.jar"))
          .forEach(classPath::add);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return classPath;
  }

  private static List<String> java(
      List<String> classPath, String mainClass, List<String> arguments) {
    List<String> command =
        new ArrayList<>(
            List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:+IgnoreUnrecognizedVMOptions",
                "--enable-native-access=ALL-UNNAMED",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-Xmx200m",
                "-cp",
                String.join(File.pathSeparator, classPath),
                mainClass));
    command.addAll(arguments);
    return command;
  }
}
