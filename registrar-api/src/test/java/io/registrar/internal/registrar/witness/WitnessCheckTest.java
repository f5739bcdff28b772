package io.registrar.internal.registrar.witness;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.registrar.RegistryLoss;
import io.registrar.RegistryState;
import io.registrar.Witness;
import io.registrar.internal.base.disk.Denials;
import io.registrar.internal.registrar.calls.ForeignCalls;
import io.registrar.internal.registrar.header.RegistryHeader;
import io.registrar.internal.registrar.header.RegistrySuccessor;
import io.registrar.memory.InMemoryStorage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a master that does not lead writes into its witness, and what it must leave there. */
class WitnessCheckTest {
  private static final RegistrySuccessor THERE = new RegistrySuccessor("new", "moved", 9, 99, null);

  private final RegistryHeader header = RegistryHeader.founding(1);
  @TempDir private Path work;

  @Test
  void onlyALaterStateOfTheSameActiveRegistryIsRecorded() throws Exception {
    check().saw(header, 1, 5, Denials.REPORT);
    check().saw(header, 1, 7, Denials.REPORT);

    check().saw(header, 1, 6, Denials.REPORT);
    check().saw(RegistryHeader.founding(1), 1, 8, Denials.REPORT);
    check().saw(header.as(RegistryState.IMPORTING, ""), 1, 9, Denials.REPORT);

    assertThat(recorded()).isEqualTo(new RegistryLoss(header.registry(), 1, 7));
  }

  @Test
  void aSlowReaderDoesNotSetItBack() throws Exception {
    WitnessCheck slow = check();
    check().saw(header, 1, 7, Denials.REPORT);

    slow.saw(header, 1, 6, Denials.REPORT);

    assertThat(slow.sawMove(header, THERE, 1, 6)).contains("could not be updated");
    assertThat(recorded().version()).isEqualTo(7);
  }

  @Test
  void aMoveThatAnotherThreadHasRecordedCountsAsRecorded() throws Exception {
    WitnessCheck slow = check();

    assertThat(
            List.of(
                check().sawMove(header, THERE, 1, 6),
                slow.sawMove(header, THERE, 1, 6),
                check().sawMove(header, THERE, 1, 6)))
        .allMatch(it -> it.endsWith("points to the new location"));
    assertThat(recorded()).isEqualTo(THERE.loss());
  }

  @Test
  void theMoveOfARolledBackRegistryIsNotRecorded() throws Exception {
    check().saw(header, 1, 7, Denials.REPORT);

    assertThat(check().sawMove(header, THERE, 1, 6)).contains("another or a later registry");
    assertThat(recorded().version()).isEqualTo(7);
  }

  @Test
  void aRehearsalLeavesNothingBehindAndHoldsUpNoWrite() throws Exception {
    check().requireWritable();
    assertThat(work).isEmptyDirectory();

    check().saw(header, 1, 7, Denials.REPORT);
    assertThat(recorded().version()).isEqualTo(7);
  }

  @Test
  void aDirectoryThatHasGoneIsReported() throws Exception {
    Files.delete(work);

    assertThatThrownBy(check()::requireWritable).isInstanceOf(UnwritableWitnessException.class);
    assertThat(check().sawMove(header, THERE, 1, 6)).contains("could not be updated");
  }

  private WitnessCheck check() throws UnfitRegistryException {
    return WitnessCheck.of(file(), new InMemoryStorage(), new ForeignCalls());
  }

  private RegistryLoss recorded() throws IOException {
    return file().last().orElseThrow().loss();
  }

  private WitnessFile file() {
    return new WitnessFile(Witness.in(work, "old"));
  }
}
