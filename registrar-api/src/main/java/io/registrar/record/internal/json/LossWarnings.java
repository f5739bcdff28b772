package io.registrar.record.internal.json;

import io.registrar.internal.ThrottledLog;
import java.time.Duration;
import org.slf4j.LoggerFactory;

/** Says what readers do not get of a put: once an hour for each field, and without any value. */
final class LossWarnings {
  private static final ThrottledLog LOG =
      new ThrottledLog(LoggerFactory.getLogger(LossWarnings.class), Duration.ofHours(1));

  private static final String DROPPED = "/dropped/";
  private static final String LOST = "/lost/";

  private LossWarnings() {}

  static void field(String kind, String field) {
    LOG.warn(
        kind + LOST + field,
        "a record of the kind {} is put with a loss: readers do not get {} as it was put, and the class's own equals hides that; have it stored (isX() needs @JsonProperty), or mark a derived field transient or with @JsonIgnore",
        kind,
        describe(field));
  }

  static void subclass(String kind, HiddenLosses.Subclass lost) {
    LOG.warn(
        kind + "/" + lost.put().getClass().getName() + "/" + lost.where(),
        "a record of the kind {} is put with a loss: {}; {}",
        kind,
        lost.describe(),
        lost.remedy());
  }

  static void dropped(String kind, String field) {
    LOG.warn(
        kind + DROPPED + field,
        "an update of a record of the kind {} is dropped as unchanged, although {} differs from the stored one; let equals compare every stored field, or remove the record before you put it",
        kind,
        describe(field));
  }

  /** Whether the log has lately said that readers do not get this field. */
  static boolean hasNamed(String kind, String field) {
    return LOG.isRecent(kind + DROPPED + field) || LOG.isRecent(kind + LOST + field);
  }

  private static String describe(String field) {
    return field.isEmpty() ? "its class or content" : "its field '" + field + "'";
  }
}
