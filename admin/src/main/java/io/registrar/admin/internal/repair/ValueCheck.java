package io.registrar.admin.internal.repair;

import io.registrar.Refusal;
import io.registrar.internal.base.message.Causes;
import io.registrar.internal.records.failure.DecodingFailure;
import io.registrar.internal.registrar.edit.SpareCopy;
import io.registrar.record.JsonCodec;
import io.registrar.record.RecordType;
import io.registrar.record.Records;
import io.registrar.record.StoredFields;
import io.registrar.spi.RecordKey;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Checks values for one record's key against the {@link RecordType} that this master has for the
 * key's kind. The messages of this class may quote a value, and go only to administrators.
 *
 * @param type empty if this master has no type for the key's kind
 * @param isUnconvertible whether a pending migration has failed on the stored value
 */
record ValueCheck(
    RecordKey key, Optional<RecordType<?>> type, Clock clock, boolean isUnconvertible) {
  static final String PAST_RETENTION = "it is past its retention";

  /** Why a recovery would fail on these bytes; empty if it would not. */
  Optional<String> fault(byte[] value) {
    return type.flatMap(known -> fault(known, value));
  }

  /**
   * Why this master cannot read these bytes; empty if it can. Unlike {@link #fault}, this also
   * gives a reason if the master has no type for the record's kind.
   */
  Optional<String> obstacle(byte[] value) {
    return type.isEmpty()
        ? Optional.of("this master has no type of that kind")
        : fault(value)
            .or(() -> Optional.of("a migration cannot convert it").filter(any -> isUnconvertible));
  }

  private <V> Optional<String> fault(RecordType<V> known, byte[] value) {
    try {
      RecordKey claimed = known.keyOf(StoredFields.read(known, value));
      return claimed.equals(key) ? Optional.empty() : Optional.of("it is the value of " + claimed);
    } catch (RuntimeException e) {
      String what =
          known.codec() instanceof JsonCodec && isForANull(e)
              ? withMessage(NullFields.explain(value), e)
              : Causes.message(e);
      return Optional.of(what + " (" + DecodingFailure.causeOf(e) + ")");
    }
  }

  private static boolean isForANull(Throwable failure) {
    return innermost(failure) instanceof NullPointerException;
  }

  /** Prepends the root cause's message, in which {@code requireNonNull} may name the field. */
  private static String withMessage(String explanation, Throwable failure) {
    String message = innermost(failure).getMessage();
    return message == null ? explanation : message + ": " + explanation;
  }

  private static Throwable innermost(Throwable failure) {
    Throwable cause = failure.getCause();
    return cause == null ? failure : innermost(cause);
  }

  /**
   * A warning that this value may soon be removed by expiry; empty if there is no such risk, or if
   * the value cannot be read.
   */
  Optional<String> expiry(byte[] value) {
    return fault(value).isPresent() ? Optional.empty() : type.flatMap(it -> expiry(it, value));
  }

  private <V> Optional<String> expiry(RecordType<V> known, byte[] value) {
    return SpareCopy.needed(known, known.codec().decode(value.clone()), clock.instant());
  }

  /** Why a backup's value must not be stored again, in words that quote nothing. */
  Optional<String> objectionToReturn(byte[] value) {
    return type.isEmpty()
        ? Optional.of("the leader has no type of that kind")
        : objectionToReturn(type.get(), value);
  }

  private <V> Optional<String> objectionToReturn(RecordType<V> known, byte[] value) {
    try {
      V decoded = StoredFields.read(known, value);
      if (Records.EMPTY.with(known, decoded).valueBytes(key) < 0) {
        return Optional.of("its value has another id");
      }
      // It would go at once, and its operation on expiry would run a second time.
      return isDue(known, decoded) ? Optional.of(whyDue(known)) : Optional.empty();
    } catch (RuntimeException e) {
      return Optional.of(
          "the leader cannot read or write its value (" + DecodingFailure.causeOf(e) + ")");
    }
  }

  private static String whyDue(RecordType<?> known) {
    if (known.expiry().orElseThrow().retention().isZero()) {
      return "it is a timer whose time has come, and it may have fired";
    }
    return known.operationOnExpiry().isEmpty()
        ? PAST_RETENTION
        : PAST_RETENTION + ", and has an operation on expiry";
  }

  /** Whether storing this readable value would make its timer or operation on expiry run. */
  boolean triggersOperation(byte[] value) {
    return type.filter(it -> it.operationOnExpiry().isPresent() && isDueAsStored(it, value))
        .isPresent();
  }

  private <V> boolean isDueAsStored(RecordType<V> known, byte[] value) {
    try {
      return isDue(known, StoredFields.read(known, value));
    } catch (RuntimeException | LinkageError | AssertionError e) {
      return false; // Nothing expires without a stamp, and expiry(byte[]) warns of the failure.
    }
  }

  private <V> boolean isDue(RecordType<V> known, V value) {
    return known
        .expiry()
        .flatMap(
            it ->
                it.stamp()
                    .apply(value)
                    .filter(
                        at -> Duration.between(at, clock.instant()).compareTo(it.retention()) >= 0))
        .isPresent();
  }

  void requireReadable(byte[] value) throws Refusal {
    Optional<String> fault = fault(value);
    if (fault.isPresent()) {
      throw invalid("this master cannot read the value as " + key + ": " + fault.get());
    }
  }

  /** The bytes to store for a value that an administrator has sent. */
  byte[] accepted(byte[] sent) throws Refusal {
    if (type.isEmpty()) {
      throw invalid(
          "this master has no type of the kind '"
              + key.kind()
              + "' to check the value with; name a kind among its types");
    }
    boolean json = type.get().codec() instanceof JsonCodec;
    byte[] value = json ? SavedJson.inUtf8(sent) : sent;
    if (json && SavedJson.isRecordLine(key, value)) {
      throw invalid(
          "this is a line of 'registrar get --output=json'; give the value alone, as 'registrar get --to=FILE' saves it");
    }
    requireReadable(value);
    requireWritable(type.get(), value);
    return json ? SavedJson.inOneLine(value) : value;
  }

  /**
   * Refuses an {@link #accepted} value that has lost a primitive, and warns of a new unknown field.
   * That is no reason to refuse, since it may be a newer version's.
   */
  Optional<String> checkEdit(Optional<byte[]> before, byte[] after) throws Refusal {
    if (!(type.orElseThrow().codec() instanceof JsonCodec<?> json)) {
      return Optional.empty();
    }
    EditedFields edit = new EditedFields(json, before, after);
    Optional<String> unknown =
        named(edit.newUnknownFields()).map(it -> "this master does not know " + it);
    Optional<String> lost = named(edit.lostPrimitives());
    if (lost.isPresent()) {
      throw invalid(
          "the value has null or nothing for "
              + lost.get()
              + ", which would be read as 0 or false"
              + unknown.map(it -> ", and " + it).orElse("")
              + "; give the field a value");
    }
    return unknown.map(
        it -> it + " of " + key + ", which is stored but not read; check the spelling");
  }

  private static Optional<String> named(List<String> fields) {
    String some = String.join(", ", fields.subList(0, Math.min(10, fields.size())));
    return fields.isEmpty()
        ? Optional.empty()
        : Optional.of((fields.size() == 1 ? "the field " : "the fields ") + some);
  }

  /**
   * Refuses a value that this master can decode but could not store again, because the application
   * could then never change the record.
   */
  private <V> void requireWritable(RecordType<V> known, byte[] value) throws Refusal {
    try {
      Records.EMPTY.with(known, known.codec().decode(value.clone()));
    } catch (RuntimeException e) {
      throw invalid(
          "this master could not write the value of " + key + " again: " + Causes.message(e));
    }
  }

  private static Refusal invalid(String why) {
    return new Refusal(Refusal.Cause.INVALID, why + "; nothing was changed");
  }
}
