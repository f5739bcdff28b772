package io.registrar.internal.registrar.audit;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.registrar.record.AuditEntry;
import io.registrar.record.Codec;
import io.registrar.record.RecordType;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Writes a decision with a last field that allows a later one to replace it. Earlier releases
 * ignore the field, and promised to keep their own decisions, also those written during a rollback.
 */
final class ThinnableDecision implements Codec<AuditEntry> {
  /** For writing only: {@link AuditEntry#DECISION} reads every decision. */
  static final RecordType<AuditEntry> TYPE =
      RecordType.of(
          AuditEntry.DECISION.kind(),
          new ThinnableDecision(),
          entry -> AuditEntry.idOf(entry.sequence()));

  private static final byte[] END = ",\"thinnable\":true}".getBytes(UTF_8);

  private ThinnableDecision() {}

  static boolean isMarked(byte[] stored) {
    int from = stored.length - END.length;
    return from > 0 && Arrays.equals(stored, from, stored.length, END, 0, END.length);
  }

  @Override
  public byte[] encode(AuditEntry entry, byte @Nullable [] previous) {
    byte[] plain = AuditEntry.DECISION.codec().encode(entry, null);
    byte[] marked = Arrays.copyOf(plain, plain.length - 1 + END.length);
    System.arraycopy(END, 0, marked, plain.length - 1, END.length);
    return marked;
  }

  /** Takes the field off again, because JSON with unknown fields is slow to decode. */
  @Override
  public AuditEntry decode(byte[] stored) {
    byte[] plain = stored;
    if (isMarked(stored)) {
      plain = Arrays.copyOf(stored, stored.length - END.length + 1);
      plain[plain.length - 1] = '}';
    }
    return AuditEntry.DECISION.codec().decode(plain);
  }
}
