package io.registrar.leader;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.registrar.memory.SharedMemory;
import io.registrar.record.Codec;
import io.registrar.record.JsonCodec;
import io.registrar.record.RecordType;
import io.registrar.record.Records;
import io.registrar.spi.RecordKey;
import io.registrar.spi.UnavailableException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A new version of a type throws an {@code Error} for some of the stored records. */
@Tag("slow")
class DecodingErrorTest {
  private static final Duration LONG = Duration.ofSeconds(60);
  private static final RecordType<Old> OLD = RecordType.json("job", Old.class, Old::id);
  private static final RecordType<Checked> CHECKED =
      RecordType.json("job", Checked.class, Checked::id);
  private static final List<RecordKey> LONG_ONES = List.of(OLD.key("long-1"), OLD.key("long-2"));

  private static final String LONG_TEXT = "make ".repeat(40_000);

  record Old(String id, String command) {}

  record Checked(String id, String command) {
    Checked {
      if (!command.matches("(\\w|\\s|-)*")) { // takes several stack frames for each character
        throw new IllegalArgumentException("an odd command");
      }
    }
  }

  @TempDir Path work;
  private final SharedMemory memory = new SharedMemory();

  @BeforeEach
  void store() throws Exception {
    try (LeaderElector elector = master(OLD).start()) {
      elector
          .awaitLead(LONG)
          .applyAndWait(
              edit -> {
                edit.put(OLD, new Old("short", "make"));
                for (RecordKey key : LONG_ONES) {
                  edit.put(OLD, new Old(key.id(), LONG_TEXT));
                }
                return true;
              })
          .result();
    }
  }

  static Stream<RecordType<?>> types() {
    return Stream.of(
        CHECKED,
        throwing(new StackOverflowError()),
        throwing(new NoClassDefFoundError("jobs/Shell")),
        throwing(new AssertionError("too long")));
  }

  @ParameterizedTest
  @MethodSource("types")
  void allSuchRecordsAreNamedAndNoneIsCondemned(RecordType<?> type) throws Exception {
    try (LeaderElector elector = master(type).start()) {
      assertThatThrownBy(() -> elector.awaitLead(LONG))
          .isInstanceOf(UnavailableException.class)
          .hasMessageContainingAll("Error", "job/long-1, job/long-2", "setAside");
    }
    try (LeaderElector elector = master(OLD).start()) {
      assertThat(elector.awaitLead(LONG).registry().count(OLD)).isEqualTo(3);
    }
  }

  @ParameterizedTest
  @MethodSource("types")
  void theMasterLeadsOnceTheyAreSetAside(RecordType<?> type) throws Exception {
    try (LeaderElector elector = master(type).options(it -> it.setAside(LONG_ONES)).start()) {
      assertThat(elector.awaitLead(LONG).registry().count(type)).isEqualTo(1);
    }
  }

  @Test
  void aFullHeapSetsNothingAside() throws Exception {
    RecordType<?> type = throwing(new OutOfMemoryError("Java heap space"));
    try (LeaderElector elector = master(type).options(it -> it.setAside(LONG_ONES)).start()) {
      assertThatThrownBy(() -> elector.awaitLead(LONG))
          .hasMessageContainingAll("OutOfMemoryError", "job/long-", "-Xmx");
    }
  }

  /** A record that decoded during the takeover can still overflow a caller's deeper stack. */
  @Test
  void aReadThatOverflowsTheStackNamesTheRecordAndIsNoError() {
    Records records =
        Records.load(
            Records.EMPTY.with(OLD, new Old("long-1", LONG_TEXT)).stored().toList(), List.of());

    assertThatIllegalArgumentException()
        .isThrownBy(() -> records.get(CHECKED, "long-1"))
        .withMessageContainingAll("job/long-1", "StackOverflowError");
  }

  private ElectorBuilder master(RecordType<?> type) {
    return LeaderElector.on("memory", work, memory::open).types(type);
  }

  /** Returns a type whose custom codec throws the error unwrapped. */
  private static RecordType<Old> throwing(Error error) {
    JsonCodec<Old> json = JsonCodec.of(Old.class);
    Codec<Old> codec =
        new Codec<>() {
          @Override
          public Old decode(byte[] bytes) {
            if (bytes.length > 1000) {
              throw error;
            }
            return json.decode(bytes);
          }

          @Override
          public byte[] encode(Old value, byte[] previous) {
            return json.encode(value, previous);
          }
        };
    return RecordType.of("job", codec, Old::id);
  }
}
