package io.registrar.log.registry;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.internal.CallGate;
import io.registrar.spi.Header;
import io.registrar.spi.RecordKey;
import io.registrar.spi.StoredRecord;
import io.registrar.tck.fault.Deadline;
import java.lang.ref.WeakReference;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Whoever leads keeps the snapshot of its fence, but not the records in it. */
class StateSnapshotTest {
  private static final Duration PATIENCE = Duration.ofSeconds(60);

  private record Held(StateSnapshot snapshot, WeakReference<byte[]> value) {}

  @Test
  void aClosedSnapshotHoldsNoRecords() {
    Held held = snapshot();
    held.snapshot().close();
    mustBeLetGo(held);
  }

  @Test
  void aSnapshotThatWasReadToItsEndHoldsNoRecords() throws Exception {
    Held held = snapshot();
    assertThat(held.snapshot().next()).isPresent();
    assertThat(held.snapshot().next()).isEmpty();
    mustBeLetGo(held);
  }

  private static void mustBeLetGo(Held held) {
    Deadline.after(PATIENCE)
        .await(
            "the record is let go",
            () -> {
              System.gc();
              return held.value().get() == null;
            });
    assertThat(held.snapshot().isOver()).isTrue();
    assertThat(held.snapshot().version()).isEqualTo(7);
  }

  private static Held snapshot() {
    byte[] value = new byte[1 << 10];
    RecordTable table = new RecordTable();
    StoredRecord only = new StoredRecord(new RecordKey("thing", "a"), value);
    table.apply(new EntryPayload(Header.EMPTY, List.of(only), List.of()));
    AppliedState state = new AppliedState(3, 7, Header.EMPTY, table.view());
    return new Held(
        new StateSnapshot(state, new CallGate("a test")), new WeakReference<>(only.value()));
  }
}
