package io.registrar.simulation.world;

import io.registrar.simulation.Run;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;

/** What is durable of the files below one directory: their bytes, and the directories' names. */
final class SyncedTree {
  private static final int BLOCK = 512;

  final Path root;

  private final Run run;
  private final Map<Object, Node> byFileKey = new HashMap<>();

  /** A file or a directory, as it was at its last sync. */
  private static final class Node {
    final boolean isDirectory;
    byte[] bytes = {};
    Map<String, Node> names = Map.of();

    Node(boolean isDirectory) {
      this.isDirectory = isDirectory;
    }
  }

  SyncedTree(Run run, Path root) {
    this.run = run;
    this.root = root;
  }

  /** Looks at a file or directory now. The result makes what was seen durable. */
  Runnable capture(Path path) throws IOException {
    Node node = nodeOf(path);
    if (node.isDirectory) {
      Map<String, Node> names = list(path);
      return () -> {
        byFileKey.values().removeIf(it -> node.names.containsValue(it) && !names.containsValue(it));
        node.names = names;
      };
    }
    byte[] bytes = contents(path);
    return () -> node.bytes = bytes;
  }

  /** The same files elsewhere, of which the same part is durable. */
  SyncedTree copy(Path to) throws IOException {
    SyncedTree next = new SyncedTree(run, to);
    try (Stream<Path> all = Files.walk(root)) {
      for (Path file : all.sorted().toList()) {
        Path copy = Files.copy(file, to.resolve(root.relativize(file)));
        next.byFileKey.put(attributes(copy).fileKey(), nodeOf(file));
      }
    }
    return next;
  }

  /** All that is durable, and some of the rest. */
  SyncedTree afterPowerCut(Path to) throws IOException {
    Map<Node, Path> present = new HashMap<>();
    try (Stream<Path> all = Files.walk(root)) {
      for (Path file : all.toList()) {
        present.put(nodeOf(file), file);
      }
    }
    SyncedTree next = new SyncedTree(run, to);
    survive(nodeOf(root), present, next, to);
    return next;
  }

  private void survive(Node node, Map<Node, Path> present, SyncedTree next, Path to)
      throws IOException {
    Path now = present.get(node);
    if (node.isDirectory) {
      Files.createDirectory(to);
      Map<String, Node> names = now != null && run.oneIn(2) ? list(now) : node.names;
      for (Map.Entry<String, Node> child : names.entrySet()) {
        survive(child.getValue(), present, next, to.resolve(child.getKey()));
      }
    } else {
      Files.write(to, now == null ? node.bytes : someBlocks(node.bytes, contents(now)));
    }
    next.capture(to).run();
  }

  private byte[] someBlocks(byte[] synced, byte[] written) {
    byte[] left = Arrays.copyOf(synced, run.oneIn(2) ? synced.length : written.length);
    int end = Math.min(left.length, written.length);
    for (int at = 0; at < end; at += BLOCK) {
      if (run.oneIn(2)) {
        System.arraycopy(written, at, left, at, Math.min(BLOCK, end - at));
      }
    }
    return left;
  }

  private Map<String, Node> list(Path directory) throws IOException {
    Map<String, Node> names = new TreeMap<>();
    for (String name : Objects.requireNonNull(directory.toFile().list())) {
      names.put(name, nodeOf(directory.resolve(name)));
    }
    return names;
  }

  private Node nodeOf(Path path) throws IOException {
    BasicFileAttributes found = attributes(path);
    return byFileKey.computeIfAbsent(found.fileKey(), any -> new Node(found.isDirectory()));
  }

  private static BasicFileAttributes attributes(Path path) throws IOException {
    return Files.readAttributes(path, BasicFileAttributes.class);
  }

  /** Unlike a channel, a stream ignores the interrupts of the product's thread. */
  private static byte[] contents(Path file) throws IOException {
    try (InputStream in = new FileInputStream(file.toFile())) {
      return in.readAllBytes();
    }
  }
}
