package io.registrar.benchmark.compare;

import io.registrar.benchmark.harness.Subprocess;
import io.registrar.benchmark.harness.Trial;
import io.registrar.benchmark.scenario.ComparedBuildMain;
import io.registrar.benchmark.turns.Side;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine;

/** A source tree whose reference master is built, which brings the library and every storage. */
public record Build(Path checkout) {
  static final String MASTER = "server/reference-master";
  static final List<String> MAVEN =
      List.of("mvn", "-q", "-B", "-DskipTests", "package", "-pl", ":reference-master", "-am");

  /** This build's library under the callers of the running benchmark, so all get the same work. */
  public Side side(String name, String scenario, String... jvmOptions) {
    String classPath =
        String.join(
            File.pathSeparator,
            jarOf(ComparedBuildMain.class),
            jarOf(CommandLine.class),
            libraries().resolve("*").toString());
    return new Side(
        name,
        checkout,
        classPath,
        List.of(jvmOptions),
        ComparedBuildMain.class.getName(),
        scenario);
  }

  /**
   * The same for another build. The callers are compiled anew into that directory, because its API
   * may take the same sources and still need other class files.
   */
  Side sideCompiledInto(Path classes, String name, String scenario, String... jvmOptions)
      throws IOException {
    Path sources = Trial.checkout().resolve("benchmarks/src/main/java");
    Side side = side(name, scenario, jvmOptions);
    Process compiler =
        Subprocess.server(
            List.of(
                Path.of(System.getProperty("java.home"), "bin", "javac").toString(),
                "-proc:none",
                "-nowarn",
                "-Xprefer:source",
                "-encoding",
                "UTF-8",
                "-d",
                Files.createDirectories(classes).toString(),
                "-cp",
                side.classPath() + File.pathSeparator + System.getProperty("java.class.path"),
                "-sourcepath",
                sources.toString(),
                sources
                    .resolve(ComparedBuildMain.class.getName().replace('.', '/') + ".java")
                    .toString()));
    if (compiler.onExit().join().exitValue() != 0) {
      throw new IOException("the callers do not compile against " + checkout);
    }
    return new Side(
        name,
        checkout,
        classes + File.pathSeparator + side.classPath(),
        side.jvmOptions(),
        side.main(),
        scenario);
  }

  private static String jarOf(Class<?> type) {
    URL jar = type.getProtectionDomain().getCodeSource().getLocation();
    return Path.of(URI.create(jar.toString())).toString();
  }

  /** Old jars would show that a change costs nothing, whatever it costs. */
  void requireCurrent() throws IOException {
    String remedy = "; run there: " + String.join(" ", MAVEN);
    if (!Files.isDirectory(master())) {
      throw new IOException(checkout + " is no checkout of Registrar: it has no " + MASTER);
    }
    if (!Files.isDirectory(libraries())) {
      throw new IOException(checkout + " is not built" + remedy);
    }
    FileTime built = lastBuilt();
    for (Path sources : sources()) {
      try (Stream<Path> newer =
          Files.find(
              sources,
              Integer.MAX_VALUE,
              (path, it) -> it.isRegularFile() && it.lastModifiedTime().compareTo(built) > 0)) {
        Path changed = newer.findAny().orElse(null);
        if (changed != null) {
          throw new IOException(
              checkout + " was built before " + checkout.relativize(changed) + " changed" + remedy);
        }
      }
    }
  }

  /** Maven rewrites only the jars whose sources have changed. */
  private FileTime lastBuilt() throws IOException {
    try (Stream<Path> target = Files.walk(master().resolve("target"), 2)) {
      return FileTime.fromMillis(
          target
              .filter(it -> it.equals(libraries()) || it.toString().endsWith(".jar"))
              .mapToLong(it -> it.toFile().lastModified())
              .max()
              .orElse(0));
    }
  }

  private List<Path> sources() throws IOException {
    try (Stream<Path> modules = Files.list(checkout)) {
      return Stream.concat(
              modules.filter(
                  it -> it.getFileName().toString().matches("registrar-api|admin|backend-.*")),
              Stream.of(master()))
          .map(module -> module.resolve("src/main"))
          .filter(Files::isDirectory)
          .toList();
    }
  }

  private Path master() {
    return checkout.resolve(MASTER);
  }

  private Path libraries() {
    return master().resolve("target/lib");
  }
}
