package io.registrar.tck;

import io.registrar.spi.Batch;
import io.registrar.spi.Header;
import io.registrar.spi.Limits;
import io.registrar.spi.RecordKey;
import io.registrar.spi.StoredRecord;
import java.util.Locale;

/**
 * The shapes of a commit. A storage may have a separate code path for each, such as a shortcut when
 * nothing changes, and every path must check the fence (rule 3.2).
 */
enum CommitShape {
  ITS_OWN_LAST_BATCH_AGAIN,
  THE_LATEST_BATCH_AGAIN,
  ANOTHER_VALUE,
  A_NEW_RECORD,
  NOTHING_CHANGED,
  ANOTHER_HEADER_ALONE,
  A_DELETE_OF_WHAT_IS_ABSENT,
  A_DELETE_OF_WHAT_IS_THERE,
  MANY_PUTS,
  MANY_DELETES,
  A_LARGE_VALUE;

  private static final RecordKey ABSENT = Samples.key("never written");

  /**
   * A batch of this shape.
   *
   * @param own what the session that is to send it has committed last
   * @param latest what was committed last by anyone
   * @param now the state that it applies to, with at least one record
   */
  Batch batch(Batch own, Batch latest, RegistryContents now) {
    StoredRecord there = now.records().values().iterator().next();
    Header other = Header.of(Samples.text("of a session that was fenced"));
    return switch (this) {
      case ITS_OWN_LAST_BATCH_AGAIN -> own;
      case THE_LATEST_BATCH_AGAIN -> latest;
      case ANOTHER_VALUE -> Batch.of(other).put(there.key(), Samples.text("fenced")).build();
      case A_NEW_RECORD -> Batch.of(other).put(ABSENT, Samples.text("fenced")).build();
      case NOTHING_CHANGED -> Batch.of(now.header()).put(there.key(), there.value()).build();
      case ANOTHER_HEADER_ALONE -> Batch.of(other).put(there.key(), there.value()).build();
      case A_DELETE_OF_WHAT_IS_ABSENT -> Batch.of(now.header()).delete(ABSENT).build();
      case A_DELETE_OF_WHAT_IS_THERE -> Batch.of(now.header()).delete(there.key()).build();
      case MANY_PUTS -> Samples.puts(Limits.LEAST_BATCH_KEYS, "fenced");
      case MANY_DELETES -> manyDeletes(other);
      case A_LARGE_VALUE -> Samples.put(there.key(), new byte[Limits.LEAST_VALUE_BYTES]);
    };
  }

  private static Batch manyDeletes(Header header) {
    Batch.Builder batch = Batch.of(header);
    for (int i = 0; i < Limits.LEAST_BATCH_KEYS; i++) {
      batch.delete(Samples.key("n" + i));
    }
    return batch.build();
  }

  /** The name as used in messages. */
  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT).replace('_', ' ');
  }
}
