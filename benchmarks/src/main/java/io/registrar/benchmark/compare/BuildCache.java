package io.registrar.benchmark.compare;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.registrar.benchmark.harness.FileTree;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;

/**
 * Builds of a repository's commits, each made once.
 *
 * @param builder the command that builds a source tree
 */
record BuildCache(Path repository, Path directory, List<String> builder) {
  static BuildCache ofUser(Path repository) {
    String named = System.getenv().getOrDefault("XDG_CACHE_HOME", "");
    Path cache =
        named.isEmpty() ? Path.of(System.getProperty("user.home"), ".cache") : Path.of(named);
    return new BuildCache(
        repository, cache.toAbsolutePath().resolve("registrar-benchmark"), Build.MAVEN);
  }

  /**
   * @throws IllegalArgumentException if the repository has no such commit
   */
  Build of(String revision) throws IOException, InterruptedException {
    String commit = commit(revision);
    Path tree = directory.resolve(commit);
    if (!Files.isDirectory(tree)) {
      System.err.println("benchmark: building " + revision + " once, into " + tree);
      Path scratch = Files.createTempDirectory(Files.createDirectories(directory), "unfinished-");
      try {
        Path unfinished = Files.createDirectory(scratch.resolve("tree"));
        Path log = directory.resolve(commit + ".log");
        String archive = scratch.resolve("sources.tar").toString();
        run(List.of("git", "archive", "--output=" + archive, commit), repository, log);
        run(List.of("tar", "-xf", archive), unfinished, log);
        run(builder, unfinished, log);
        publish(unfinished, tree);
        Files.deleteIfExists(log);
      } finally {
        FileTree.delete(scratch);
      }
    }
    return new Build(tree);
  }

  /** Only a finished build gets the name. Another run may have been quicker. */
  private static void publish(Path finished, Path tree) throws IOException {
    try {
      Files.move(finished, tree, StandardCopyOption.ATOMIC_MOVE);
    } catch (FileSystemException e) {
      if (!Files.isDirectory(tree)) {
        throw e;
      }
    }
  }

  private String commit(String revision) throws IOException, InterruptedException {
    Process git =
        new ProcessBuilder(
                "git", "rev-parse", "-q", "--verify", "--end-of-options", revision + "^{commit}")
            .directory(repository.toFile())
            .redirectError(ProcessBuilder.Redirect.INHERIT)
            .start();
    String commit = new String(git.getInputStream().readAllBytes(), UTF_8).strip();
    if (git.waitFor() != 0) {
      throw new IllegalArgumentException(
          "'" + revision + "' is neither etcd, a directory, nor a commit of " + repository);
    }
    return commit;
  }

  private static void run(List<String> command, Path in, Path log)
      throws IOException, InterruptedException {
    int status =
        new ProcessBuilder(command)
            .directory(in.toFile())
            .redirectErrorStream(true)
            .redirectOutput(log.toFile())
            .start()
            .waitFor();
    if (status != 0) {
      throw new IOException(
          "'" + String.join(" ", command) + "' ended with status " + status + "; see " + log);
    }
  }
}
