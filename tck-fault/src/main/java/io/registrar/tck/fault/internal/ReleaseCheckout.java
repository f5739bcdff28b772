package io.registrar.tck.fault.internal;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Builds an earlier release from the history of the repository in which the test runs. */
public final class ReleaseCheckout {
  private ReleaseCheckout() {}

  /**
   * A checkout of that commit, built once in each directory, unless {@code
   * -Dregistrar.built.COMMIT} names one that is built already.
   *
   * @param root the top directory of the repository
   * @param modules Maven's arguments that choose what to build
   */
  public static Path built(Path root, String commit, Path directory, String... modules)
      throws IOException, InterruptedException {
    String built = System.getProperty("registrar.built." + commit);
    if (built != null) {
      return Path.of(built);
    }
    Path copy = directory.resolve(commit);
    if (!Files.exists(copy)) {
      run(root, List.of("git", "clone", "--quiet", "--no-checkout", ".", copy.toString()));
      run(copy, List.of("git", "checkout", "--quiet", commit));
      List<String> maven = new ArrayList<>();
      maven.add(Path.of(System.getProperty("maven.home"), "bin", "mvn").toString());
      maven.addAll(List.of("-q", "-B", "-Dmaven.test.skip", "-Dspotless.check.skip", "package"));
      maven.addAll(List.of(modules));
      run(copy, maven);
    }
    return copy;
  }

  private static void run(Path where, List<String> command)
      throws IOException, InterruptedException {
    Process process = new ProcessBuilder(command).directory(where.toFile()).inheritIO().start();
    if (!process.waitFor(10, TimeUnit.MINUTES) || process.exitValue() != 0) {
      process.destroyForcibly();
      throw new IOException(String.join(" ", command) + " failed in " + where);
    }
  }
}
