package io.registrar.release;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * A checkout of some version that has been built, and how its programs are started.
 *
 * @param checkout its directory
 */
record BuiltRelease(Path checkout) {
  /** The version that is being tested. */
  static BuiltRelease today() {
    return new BuiltRelease(Path.of("..").toAbsolutePath().normalize());
  }

  /**
   * A release, built from git's history once in each directory, unless {@code
   * -Dregistrar.built.COMMIT} names a checkout.
   */
  static BuiltRelease of(Release release, Path directory) throws IOException, InterruptedException {
    String built = System.getProperty("registrar.built." + release.commit());
    if (built != null) {
      return new BuiltRelease(Path.of(built));
    }
    Path copy = directory.resolve(release.commit());
    if (!Files.exists(copy)) {
      build(release, copy);
    }
    return new BuiltRelease(copy);
  }

  private static void build(Release release, Path copy) throws IOException, InterruptedException {
    run(today().checkout, "git", "clone", "--quiet", "--no-checkout", ".", copy.toString());
    run(copy, "git", "checkout", "--quiet", release.commit());
    run(
        copy,
        Path.of(System.getProperty("maven.home"), "bin", "mvn").toString(),
        "-q",
        "-B",
        "-Dmaven.test.skip",
        "-Dspotless.check.skip",
        "package",
        "-pl",
        "examples/reference-master",
        "-am");
  }

  private static void run(Path where, String... command) throws IOException, InterruptedException {
    Process process = new ProcessBuilder(command).directory(where.toFile()).inheritIO().start();
    if (!process.waitFor(10, TimeUnit.MINUTES) || process.exitValue() != 0) {
      process.destroyForcibly();
      throw new IOException(String.join(" ", command) + " failed in " + where);
    }
  }

  /** The command that starts a program: its module in {@code examples}, and its main class. */
  List<String> command(String module, String mainClass, List<String> arguments) throws IOException {
    Path target = checkout.resolve("examples").resolve(module).resolve("target");
    List<String> classPath = new ArrayList<>(List.of(target.resolve("lib") + "/*"));
    try (Stream<Path> jars = Files.list(target)) {
      jars.map(Path::toString)
          .filter(jar -> jar.endsWith(".jar") && !jar.endsWith("-sources.jar"))
          .filter(jar -> !jar.endsWith("-javadoc.jar"))
          .forEach(classPath::add);
    }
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
