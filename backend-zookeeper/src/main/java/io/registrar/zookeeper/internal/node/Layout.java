package io.registrar.zookeeper.internal.node;

import io.registrar.spi.RegistryName;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The paths of one registry's nodes, below {@code <path>/<registry>}: {@code fence}, {@code head},
 * {@code journal/<slot>}, {@code records/<bucket>/<name>} and {@code election}. Immutable.
 */
public record Layout(String root) {
  /**
   * How many buckets the records are spread over: a million records still list within a default
   * message, and every read lists them all.
   */
  public static final int BUCKETS = 64;

  private static final List<String> BUCKET_NAMES =
      IntStream.range(0, BUCKETS).mapToObj(Layout::bucket).toList();

  private static final int LONGEST_NAME = 24;
  private static final int HASH_CHARS = 12;

  /** What the root's data begins with. */
  public static final String FORMAT = "registrar registry, format ";

  /** The maximum length of a record's path below the root, in characters. */
  public static final int LONGEST_RECORD_PATH = "/records/00/".length() + NodeName.MAX_LENGTH;

  public static Layout of(String path, RegistryName registry) {
    return new Layout((path.equals("/") ? "" : path) + "/" + nodeOf(registry));
  }

  /** Shortens a long name to a prefix and a hash, because it is part of every path. */
  private static String nodeOf(RegistryName registry) {
    String name = registry.text();
    return name.length() <= LONGEST_NAME
        ? name
        : name.substring(0, LONGEST_NAME - HASH_CHARS - 1) + "#" + TextHash.of(name, HASH_CHARS);
  }

  public String fence() {
    return root + "/fence";
  }

  public String head() {
    return root + "/head";
  }

  public String journal() {
    return root + "/journal";
  }

  /** The node that holds the journal entry of a version. */
  public String journalSlot(int slot) {
    return root + "/journal/" + slot;
  }

  public String records() {
    return root + "/records";
  }

  public List<String> buckets() {
    String records = records() + "/";
    return BUCKET_NAMES.stream().map(records::concat).toList();
  }

  /** The bucket of a hash: two hexadecimal digits. */
  static String bucket(long hash) {
    return HexFormat.of().toHexDigits((byte) (hash % BUCKETS));
  }

  public String record(NodeName name) {
    return bucketOf(name) + "/" + name;
  }

  public String bucketOf(NodeName name) {
    return records() + "/" + name.bucket();
  }

  public String election() {
    return root + "/election";
  }

  /** The nodes above the root, from the top. */
  public List<String> ancestors() {
    List<String> above = new ArrayList<>();
    for (int at = root.indexOf('/', 1); at > 0; at = root.indexOf('/', at + 1)) {
      above.add(root.substring(0, at));
    }
    return above;
  }
}
