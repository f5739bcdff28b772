package io.registrar.campaign;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.registrar.campaign.cluster.Engine;
import io.registrar.fixture.checkout.Checkout;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.tools.ToolProvider;

/**
 * A deliberate mistake in one file of the product, by which to measure the campaign.
 *
 * @param engine a storage on which a client can observe it
 */
record Mutant(String name, Engine engine, Path file, String right, String broken) {
  private static final Path DIRECTORY = Path.of("src/test/resources/mutants");
  private static final Pattern FORM =
      Pattern.compile(
          "(?s).*\nstorage: (\\w+)\nfile: (\\S+)\n--- true\n(.*)--- broken\n(.*)--- end\n");

  static List<String> names() throws IOException {
    try (Stream<Path> files = Files.list(DIRECTORY)) {
      return files.map(it -> it.getFileName().toString().replace(".txt", "")).sorted().toList();
    }
  }

  /** The only one whose name begins so. */
  static Mutant named(String prefix) throws IOException {
    List<String> found = names().stream().filter(it -> it.startsWith(prefix)).toList();
    if (found.size() != 1) {
      throw new IllegalArgumentException(
          "'" + prefix + "' must begin the name of exactly one of the mutants " + names());
    }
    String name = found.get(0);
    Matcher parts = FORM.matcher(Files.readString(DIRECTORY.resolve(name + ".txt")));
    if (!parts.matches()) {
      throw new IllegalArgumentException("the mutant " + name + " lacks the form " + FORM);
    }
    return new Mutant(
        name,
        Engine.valueOf(parts.group(1).toUpperCase(Locale.ROOT)),
        Checkout.file(parts.group(2)),
        parts.group(3),
        parts.group(4));
  }

  /** Compiles the edited file alone, against the product as it is built. */
  void compileInto(Path classes) throws IOException {
    String source = Files.readString(file);
    int at = source.indexOf(right);
    if (at < 0 || at != source.lastIndexOf(right)) {
      throw new IllegalStateException(
          "update the mutant " + name + ": " + file + " must hold this exactly once:\n" + right);
    }
    Path edited = Files.createDirectories(classes).resolve(file.getFileName());
    Files.writeString(edited, source.replace(right, broken));
    String[] arguments = {
      "-proc:none",
      "-encoding",
      "UTF-8",
      "-cp",
      System.getProperty("java.class.path"),
      "-d",
      classes.toString(),
      edited.toString()
    };
    ByteArrayOutputStream errors = new ByteArrayOutputStream();
    if (ToolProvider.getSystemJavaCompiler().run(null, errors, errors, arguments) != 0) {
      throw new IllegalStateException(
          "update the mutant " + name + ", which does not compile:\n" + errors.toString(UTF_8));
    }
  }
}
