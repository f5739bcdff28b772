package io.registrar.release;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.registrar.spi.RecordKey;
import io.registrar.spi.StoredRecord;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.params.provider.Arguments;

/**
 * A release whose stores are test data; see the README beside them. {@code
 * tests/releases/add-release} adds one.
 */
public enum Release {
  FIRST("8f58f07"),
  SIXTH("044760f"),
  SEVENTH("36e527b"),
  V1_0_0("3c81d95"),
  V1_1_0("f1aa403"),
  V1_2_0("d96520c"),
  V1_3_0("c8a2f76"),
  V1_4_0("eb6df49"),
  V1_5_0("624ba06"),
  V1_6_0("e4617c8"),
  V1_7_0("e711e7f"),
  V1_8_0("6732dc1"),
  V1_9_0("cd87239"),
  V1_10_0("d7e5e62"),
  V2_0_0("06625b9"),
  V2_1_0("0b17927");

  private static final ObjectMapper JSON = new ObjectMapper();

  private final String commit;

  Release(String commit) {
    this.commit = commit;
  }

  static Release last() {
    return values()[values().length - 1];
  }

  String commit() {
    return commit;
  }

  /** This release and all later ones. */
  Stream<Release> onwards() {
    return Stream.of(values()).filter(it -> it.compareTo(this) >= 0);
  }

  /** The same as a test's first argument, followed by these. */
  Stream<Arguments> onwardsWith(String... more) {
    return onwards()
        .map(it -> Arguments.of(Stream.concat(Stream.of(it), Stream.of(more)).toArray()));
  }

  /** The records that each of its stores holds. */
  public List<StoredRecord> records() throws IOException {
    List<StoredRecord> records = new ArrayList<>();
    for (String line : text("records.jsonl").lines().toList()) {
      String[] parts = JSON.readValue(line, String[].class);
      byte[] value =
          parts.length == 3 ? parts[2].getBytes(UTF_8) : Base64.getDecoder().decode(parts[3]);
      records.add(new StoredRecord(new RecordKey(parts[0], parts[1]), value));
    }
    return records;
  }

  String text(String name) throws IOException {
    try (InputStream file = file(name)) {
      return new String(file.readAllBytes(), UTF_8);
    }
  }

  Path copy(String name, Path target) throws IOException {
    try (InputStream file = file(name)) {
      Files.copy(file, target);
    }
    return target;
  }

  /** Unpacks a store, and returns where it is. */
  public Path unpack(String name, Path into) throws IOException {
    return unzip(file(name + ".zip"), into);
  }

  /** Closes the stream. */
  static Path unzip(InputStream zipped, Path into) throws IOException {
    try (ZipInputStream archive = new ZipInputStream(zipped)) {
      for (ZipEntry entry = archive.getNextEntry(); entry != null; entry = archive.getNextEntry()) {
        Path path = into.resolve(entry.getName());
        Files.createDirectories(path.getParent());
        Files.copy(archive, path);
      }
    }
    return into;
  }

  private InputStream file(String name) {
    String path = "/" + name().toLowerCase(Locale.ROOT) + "/" + name;
    return Objects.requireNonNull(Release.class.getResourceAsStream(path), path);
  }
}
