package io.registrar.cluster.life;

import io.registrar.record.Digest;
import io.registrar.spi.RecordKey;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * A record as the model knows it.
 *
 * @param worth the same in every form
 * @param stamp empty if it does not expire
 * @param large whether a few like it make a conversion take several commits
 */
record Item(Form<?> form, String id, long worth, Optional<Instant> stamp, boolean large) {
  /** Of records and receipts. */
  static final Duration RETENTION = Duration.ofHours(36);

  static final String PADDING = "x".repeat(90_000);

  Item in(Form<?> other) {
    return new Item(other, id, worth, stamp, large);
  }

  Item named(String other) {
    return new Item(form, other, worth, stamp, large);
  }

  RecordKey key() {
    return form.type().key(id);
  }

  byte[] bytes() {
    return form.encode(this);
  }

  String digest() {
    return Digest.of(key(), bytes()).hex();
  }

  @Override
  public String toString() {
    return key() + " of " + worth + " in " + form + stamp.map(it -> " from " + it).orElse("");
  }

  boolean isDue(Instant now) {
    return stamp.filter(it -> it.plus(RETENTION).isBefore(now)).isPresent();
  }
}
