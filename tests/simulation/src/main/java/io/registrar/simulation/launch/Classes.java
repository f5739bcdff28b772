package io.registrar.simulation.launch;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.registrar.simulation.rewrite.Rewriter;
import java.io.IOException;
import java.net.URI;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import javax.tools.ToolProvider;

/** Makes the rewritten classes, and keeps them in {@code target} until their sources change. */
final class Classes {
  private static final String KERNEL = "io/registrar/simulation/kernel";

  private final Path checkout;
  private final Path module;
  private final Path own;

  private interface Maker {
    void fill(Path folder) throws IOException;
  }

  Classes(Path checkout) {
    this.checkout = checkout;
    this.module = checkout.resolve("tests/simulation");
    this.own = module.resolve("target/classes");
  }

  /** What replaces classes of the module {@code java.base}, and is added to it. */
  Path jdk() throws IOException {
    Path hooks = module.resolve("src/jdk/java/lang/ThreadHooks.java");
    return kept(
        "jdk",
        List.of(hooks, own.resolve(KERNEL), Path.of(System.getProperty("java.home"), "release")),
        "",
        folder -> {
          Path base = FileSystems.getFileSystem(URI.create("jrt:/")).getPath("/modules/java.base");
          Rewriter.jdk(base, folder);
          Path kernel = Files.createDirectories(folder.resolve(KERNEL));
          for (Path file : filesIn(own.resolve(KERNEL))) {
            Files.copy(file, kernel.resolve(file.getFileName()));
          }
          String patch = "java.base=" + folder + ":" + module.resolve("src/jdk");
          compile("-nowarn", "--patch-module", patch, "-d", "" + folder, "" + hooks);
        });
  }

  Path product() throws IOException {
    return product("product", Map.of());
  }

  Path productWithMistakes() throws IOException {
    return product("mistakes", Mistake.sources(checkout));
  }

  private Path product(String name, Map<String, String> changed) throws IOException {
    List<Path> jars =
        Stream.of("registrar-api", "backend-replicated-log", "registrar-admin")
            .map(jar -> module.resolve("target/lib/" + jar + ".jar"))
            .toList();
    return kept(
        name,
        jars,
        new TreeMap<>(changed).toString(),
        folder -> {
          List<Path> roots = new ArrayList<>();
          for (Path jar : jars) {
            roots.add(FileSystems.newFileSystem(jar).getPath("/"));
          }
          Path plain = Files.createDirectory(folder.resolve("changed"));
          List<String> command = new ArrayList<>(List.of("--release", "17", "-parameters"));
          command.addAll(List.of("-XDstringConcat=inline", "-proc:none", "-d", "" + plain));
          for (Map.Entry<String, String> source : changed.entrySet()) {
            command.add("" + Files.writeString(plain.resolve(source.getKey()), source.getValue()));
          }
          if (!changed.isEmpty()) {
            compile(command.toArray(String[]::new));
          }
          roots.add(plain);
          Rewriter.product(roots, folder);
        });
  }

  private Path kept(String name, List<Path> sources, String more, Maker maker) throws IOException {
    CRC32C sum = new CRC32C();
    sum.update(more.getBytes(UTF_8));
    Path rewriter = own.resolve("io/registrar/simulation/rewrite");
    for (Path source : Stream.concat(sources.stream(), Stream.of(rewriter)).toList()) {
      for (Path file : filesIn(source)) {
        sum.update(Files.readAllBytes(file));
      }
    }
    Path home = Files.createDirectories(module.resolve("target/rewritten"));
    Path folder = home.resolve(name + "-" + HexFormat.of().toHexDigits((int) sum.getValue()));
    if (!Files.exists(folder)) {
      Path unfinished = Files.createTempDirectory(home, "unfinished");
      maker.fill(unfinished);
      Files.move(unfinished, folder, StandardCopyOption.ATOMIC_MOVE);
    }
    return folder;
  }

  private static List<Path> filesIn(Path root) throws IOException {
    try (Stream<Path> files = Files.walk(root)) {
      return files.filter(Files::isRegularFile).sorted().toList();
    }
  }

  private static void compile(String... arguments) {
    if (ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments) != 0) {
      throw new IllegalStateException("the compiler has failed; see above");
    }
  }
}
