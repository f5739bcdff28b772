package io.registrar.simulation.rewrite;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldNode;
import org.objectweb.asm.tree.MethodNode;

/** Writes copies of classes as {@link Redirects} says, and refuses what it does not know. */
public final class Rewriter {
  final boolean ofJdk;
  final Map<String, String> redirects;

  /** As {@code CLASS.FIELD}, with internal names. */
  final Set<String> volatiles = new HashSet<>();

  /** The entries of {@link Redirects} that have been applied. */
  final Set<String> used = new HashSet<>();

  final Set<String> unknown = new TreeSet<>();

  private final Map<String, ClassNode> classes = new LinkedHashMap<>();

  Rewriter(boolean ofJdk) {
    this.ofJdk = ofJdk;
    this.redirects = ofJdk ? Redirects.IN_THE_JDK : Redirects.IN_THE_PRODUCT;
  }

  /**
   * @param base the classes of the module {@code java.base}
   * @throws IllegalStateException if they lack a call that must be redirected
   */
  public static void jdk(Path base, Path out) throws IOException {
    Rewriter rewriter = new Rewriter(true).read(base, Redirects.OF_THE_JDK).write(out);
    rewriter.requireUsed("this JDK", Redirects.IN_THE_JDK.keySet().stream());
  }

  /**
   * @param roots folders of classes; a class in a later one replaces its namesake
   * @throws IllegalStateException if they wait in an unknown way, or lack what is to be replaced
   */
  public static void product(List<Path> roots, Path out) throws IOException {
    Rewriter rewriter = new Rewriter(false);
    for (Path root : roots) {
      rewriter.read(root, Redirects.OF_THE_PRODUCT);
    }
    Stream<String> devices =
        Redirects.IN_THE_PRODUCT.entrySet().stream()
            .filter(it -> it.getValue().contains("/world/"))
            .map(Map.Entry::getKey);
    Stream<String> fields =
        Stream.concat(Redirects.OF_A_PROCESS.stream(), Redirects.CONSTANTS.keySet().stream());
    rewriter.write(out).requireUsed("the product", Stream.concat(devices, fields));
  }

  Rewriter read(Path root, Pattern names) throws IOException {
    try (Stream<Path> files = Files.walk(root)) {
      for (Path file : files.filter(it -> it.toString().endsWith(".class")).sorted().toList()) {
        String name = root.relativize(file).toString().replaceFirst("\\.class$", "");
        if (names.matcher(name).matches()) {
          ClassNode type = new ClassNode();
          new ClassReader(Files.readAllBytes(file)).accept(type, ClassReader.EXPAND_FRAMES);
          classes.put(name, type);
          type.fields.stream()
              .filter(field -> (field.access & Opcodes.ACC_VOLATILE) != 0)
              .forEach(field -> volatiles.add(name + "." + field.name));
        }
      }
    }
    return this;
  }

  Rewriter write(Path out) throws IOException {
    for (ClassNode type : classes.values()) {
      if (type.name.equals("java/lang/Thread")) {
        openThread(type);
      } else if (!ofJdk) {
        used.addAll(ProcessStatics.separate(type));
      }
      for (MethodNode method : type.methods) {
        new MethodRewriter(this, type.name, method).rewrite();
      }
      ClassWriter writer = new ClassWriter(ClassWriter.COMPUTE_MAXS);
      type.accept(writer);
      Path copy = out.resolve(type.name + ".class");
      Files.createDirectories(copy.getParent());
      Files.write(copy, writer.toByteArray());
    }
    if (!unknown.isEmpty()) {
      throw new IllegalStateException(
          "the product waits, reads a clock or draws a number in a way that the simulation does not"
              + " know; use a known way, or give it a stand-in in Redirects:\n  "
              + String.join("\n  ", unknown));
    }
    return this;
  }

  /** For {@code ThreadHooks}, which calls the native methods on real threads. */
  private static void openThread(ClassNode thread) {
    thread.fields.add(new FieldNode(0, "fiber", "Ljava/lang/Object;", null, null));
    thread.methods.stream()
        .filter(method -> method.name.matches(".*0|exit"))
        .forEach(method -> method.access &= ~Opcodes.ACC_PRIVATE);
  }

  void requireUsed(String where, Stream<String> expected) {
    List<String> lacking = expected.filter(it -> !used.contains(it)).sorted().toList();
    if (!lacking.isEmpty()) {
      throw new IllegalStateException(
          where + " lacks what the simulation replaces; bring Redirects up to date: " + lacking);
    }
  }
}
