package io.registrar.example.flags;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.fixture.process.Command;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import javax.tools.ToolProvider;

/** A program that a page prints whole, compiled in a project's directory. */
record PrintedProgram(Path project) {
  private static final String CLASS_PATH = System.getProperty("java.class.path");

  /** Saves the sources under their paths, and fails on any warning of the compiler. */
  static PrintedProgram compile(Path project, Map<String, String> sources) throws IOException {
    List<String> arguments = new ArrayList<>(List.of("-Werror", "-Xlint:all,-path", "-proc:none"));
    arguments.addAll(List.of("-cp", CLASS_PATH, "-d", project.resolve("classes").toString()));
    for (Map.Entry<String, String> source : sources.entrySet()) {
      Path file = project.resolve(source.getKey());
      Files.createDirectories(file.getParent());
      arguments.add(Files.writeString(file, source.getValue()).toString());
    }
    ByteArrayOutputStream said = new ByteArrayOutputStream();
    int status =
        ToolProvider.getSystemJavaCompiler()
            .run(null, said, said, arguments.toArray(String[]::new));
    assertThat(status).as(said.toString(UTF_8)).isZero();
    return new PrintedProgram(project);
  }

  Command command(String... mainClassAndArguments) {
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    List<String> command =
        new ArrayList<>(List.of(java, "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"));
    command.addAll(List.of("-cp", "classes" + File.pathSeparator + CLASS_PATH));
    command.addAll(List.of(mainClassAndArguments));
    return Command.of(command).in(project);
  }
}
