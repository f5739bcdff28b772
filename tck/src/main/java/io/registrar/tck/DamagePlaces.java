package io.registrar.tck;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.TreeSet;
import java.util.stream.LongStream;

/**
 * Chooses the most revealing offsets to corrupt in a file of unknown format: its ends, the
 * boundaries between data and padding, random offsets, and offsets in and around the written texts,
 * where lengths, checksums and keys are stored. Every byte just before one of the texts is
 * included, so its length field is hit with any seed.
 */
final class DamagePlaces {
  private static final int AROUND_TEXTS = 12;
  private static final int AT_BORDERS = 4;
  private static final int ANYWHERE = 5;

  /** The approximate size of a record's lengths and checksums. */
  private static final int BEFORE_A_TEXT = 16;

  private static final int DELETE = 0x7f;

  /** A run of this many zeros is padding, not a number. */
  private static final int NOTHING = 16;

  private DamagePlaces() {}

  /**
   * Offsets in a non-empty file.
   *
   * @param text a text that its records contain
   * @param random the same seed and contents give the same offsets
   */
  static TreeSet<Long> in(Path file, String text, Random random) throws IOException {
    byte[] bytes = Files.readAllBytes(file);
    TreeSet<Long> places = new TreeSet<>(List.of(0L, bytes.length / 2L, bytes.length - 1L));
    random.longs(ANYWHERE, 0, bytes.length).forEach(places::add);
    List<Integer> texts = textsIn(bytes, text.getBytes(StandardCharsets.UTF_8));
    for (int i = 0; i < AROUND_TEXTS && !texts.isEmpty(); i++) {
      int at = texts.get(random.nextInt(texts.size())) - BEFORE_A_TEXT;
      int place = at + random.nextInt(2 * BEFORE_A_TEXT);
      places.add((long) Math.min(Math.max(place, 0), bytes.length - 1));
    }
    List<Integer> keys = texts.stream().filter(at -> isKey(bytes, at)).toList();
    if (!keys.isEmpty()) {
      int key = keys.get(random.nextInt(keys.size()));
      LongStream.range(Math.max(0, key - BEFORE_A_TEXT), key).forEach(places::add);
    }
    List<Integer> borders = bordersIn(bytes);
    for (int i = 0; i < AT_BORDERS && !borders.isEmpty(); i++) {
      places.add((long) borders.get(random.nextInt(borders.size())));
    }
    return places;
  }

  /** Whether a non-text byte, usually a length, immediately precedes the offset. */
  private static boolean isKey(byte[] bytes, int at) {
    return at > 0 && (bytes[at - 1] < ' ' || bytes[at - 1] == DELETE);
  }

  private static List<Integer> textsIn(byte[] bytes, byte[] text) {
    List<Integer> found = new ArrayList<>();
    for (int at = 0; at <= bytes.length - text.length; at++) {
      int same = 0;
      while (same < text.length && bytes[at + same] == text[same]) {
        same++;
      }
      if (same == text.length) {
        found.add(at);
      }
    }
    return found;
  }

  /** The last data byte before each run of padding. */
  private static List<Integer> bordersIn(byte[] bytes) {
    List<Integer> found = new ArrayList<>();
    int latest = -1;
    for (int at = 0; at < bytes.length; at++) {
      if (bytes[at] != 0) {
        latest = at;
      } else if (latest >= 0 && at - latest == NOTHING) {
        found.add(latest);
      }
    }
    return found;
  }
}
