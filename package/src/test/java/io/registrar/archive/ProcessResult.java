package io.registrar.archive;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * A program that has ended.
 *
 * @param status its exit status
 * @param out what it said
 * @param err what it complained of
 */
record ProcessResult(int status, String out, String err) {
  private static final int ENDS_WITHIN_MINUTES = 5;

  /** Runs a program with these variables and no others, in a directory that is not its own. */
  static ProcessResult of(Map<String, String> environment, String... command)
      throws IOException, InterruptedException {
    Path out = Files.createTempFile("ran", ".out");
    Path err = Files.createTempFile("ran", ".err");
    ProcessBuilder builder =
        new ProcessBuilder(command)
            .directory(new File("/"))
            .redirectOutput(out.toFile())
            .redirectError(err.toFile());
    builder.environment().clear();
    builder.environment().putAll(environment);
    Process process = builder.start();
    try {
      process.getOutputStream().close();
      assertThat(process.waitFor(ENDS_WITHIN_MINUTES, TimeUnit.MINUTES)).isTrue();
      return new ProcessResult(process.exitValue(), Files.readString(out), Files.readString(err));
    } finally {
      process.destroyForcibly();
      Files.delete(out);
      Files.delete(err);
    }
  }

  /** Unpacks the archive, and answers the one folder that is in it. */
  static Path unpack(Path folder) throws IOException, InterruptedException {
    String archive = System.getProperty("registrar.archive");
    ProcessResult tar =
        of(Map.of("PATH", "/usr/bin:/bin"), "tar", "xzf", archive, "-C", folder.toString());
    assertThat(tar.status()).as(tar.err()).isZero();
    try (Stream<Path> files = Files.list(folder)) {
      Path root = files.findFirst().orElseThrow();
      assertThat(archive).endsWith("/" + root.getFileName() + ".tar.gz");
      return root;
    }
  }

  /** What it said, line by line. */
  List<String> lines() {
    return out.lines().toList();
  }

  /** Writes a program for the shell, to stand in the place of a real one. */
  static Path script(Path file, String text) throws IOException {
    Files.createDirectories(file.getParent());
    Files.write(file, ("#!/bin/sh\n" + text + "\n").getBytes(StandardCharsets.UTF_8));
    return Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
  }
}
