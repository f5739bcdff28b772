package io.registrar.tck.wire;

import io.registrar.spi.Header;
import io.registrar.spi.RecordKey;
import java.nio.charset.StandardCharsets;
import java.util.UUID;

/** How a registry is kept in keys and values. */
final class WireLayout {
  /** The epoch; only an acquire writes it. */
  static final String EPOCH = "epoch";

  /** A {@link Head}. */
  static final String HEAD = "head";

  /** The leader's lease. */
  static final String LEADER = "leader";

  /** The key prefix of records, followed by kind and id. */
  static final String RECORDS = "record/";

  private WireLayout() {}

  /** The nonce makes each write of the head differ from all others. */
  record Head(long version, String nonce, Header header) {
    static Head parse(String text) {
      String[] words = text.split(" ", 3);
      return text.isEmpty()
          ? new Head(0, "", Header.EMPTY)
          : new Head(Long.parseLong(words[0]), words[1], Header.of(bytes(words[2])));
    }

    String text() {
      return version + " " + nonce + " " + value(header.bytes());
    }
  }

  /** Holds the epoch and the head of the commit that followed this version. */
  static String logKey(long before) {
    return "log/" + before;
  }

  /** Returns the key prefix under which feeds find the changes of the commit with this nonce. */
  static String changesPrefix(String nonce) {
    return "changes/" + nonce + "/";
  }

  static String name(RecordKey key) {
    return key.kind() + "/" + key.id();
  }

  static RecordKey key(String name) {
    String[] parts = name.split("/", 2);
    return new RecordKey(parts[0], parts[1]);
  }

  /** Never {@link WireMessage#ABSENT}, even for no bytes. */
  static String value(byte[] bytes) {
    return "=" + new String(bytes, StandardCharsets.ISO_8859_1);
  }

  static byte[] bytes(String value) {
    return value.substring(1).getBytes(StandardCharsets.ISO_8859_1);
  }

  static long number(String text) {
    return text.isEmpty() ? 0 : Long.parseLong(text);
  }

  static String nonce() {
    return UUID.randomUUID().toString();
  }
}
