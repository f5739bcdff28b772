package io.registrar.example.master;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The certificates that {@code docs/security.md} makes, by the very commands that it gives. */
final class Certificates {
  private static final Path PAGE = Path.of("../../docs/security.md");
  private static final Pattern COMMANDS =
      Pattern.compile("```sh certificates\n(.*?)\n```", Pattern.DOTALL);

  private final Path directory;

  private Certificates(Path directory) {
    this.directory = directory;
  }

  static Certificates make(Path directory) throws IOException, InterruptedException {
    Matcher commands = COMMANDS.matcher(Files.readString(PAGE));
    if (!commands.find()) {
      throw new IOException(PAGE + " makes no certificates");
    }
    Process shell =
        new ProcessBuilder("sh", "-e", "-c", commands.group(1))
            .directory(directory.toFile())
            .redirectErrorStream(true)
            .start();
    String said = new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    if (!shell.waitFor(60, TimeUnit.SECONDS) || shell.exitValue() != 0) {
      throw new IOException("the commands of " + PAGE + " fail: " + said);
    }
    return new Certificates(directory);
  }

  Path file(String name) {
    return directory.resolve(name);
  }

  /** A flag with one of the files. */
  String flag(String name, String file) {
    return "--" + name + "=" + file(file);
  }
}
