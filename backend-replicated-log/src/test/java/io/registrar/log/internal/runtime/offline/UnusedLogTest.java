package io.registrar.log.internal.runtime.offline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Named.named;

import io.registrar.log.internal.consensus.model.Ballot;
import io.registrar.log.internal.consensus.model.BootstrapRecord;
import io.registrar.log.internal.consensus.model.Content;
import io.registrar.log.internal.consensus.model.DurableRecord;
import io.registrar.log.internal.consensus.model.Entry;
import io.registrar.log.internal.consensus.model.ProposalTag;
import io.registrar.log.internal.consensus.model.Start;
import io.registrar.log.internal.consensus.model.Vote;
import io.registrar.log.internal.port.AddressBook;
import io.registrar.log.internal.storage.SegmentSizes;
import io.registrar.log.internal.storage.SegmentedStore;
import io.registrar.log.node.LogOptions;
import io.registrar.log.paxos.Bytes;
import io.registrar.log.paxos.EnsembleId;
import io.registrar.log.paxos.Footing;
import io.registrar.log.paxos.Incarnation;
import io.registrar.log.paxos.LogBase;
import io.registrar.log.paxos.Member;
import io.registrar.log.paxos.MemberId;
import io.registrar.log.paxos.Membership;
import io.registrar.log.paxos.Position;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A log is set aside for a join only if nobody can have counted on it. */
class UnusedLogTest {
  private static final Member SELF = new Member(new MemberId(1), new Incarnation(1));
  private static final Member OTHER = new Member(new MemberId(2), new Incarnation(2));
  private static final EnsembleId ENSEMBLE = new EnsembleId(3, 4);
  private static final Membership ALONE = Membership.of(Position.ZERO, List.of(SELF));
  private static final Membership TWO = Membership.of(Position.ZERO, List.of(SELF, OTHER));
  private static final Position FIRST = new Position(1);
  private static final Ballot BALLOT = new Ballot(1, SELF, 9);
  private static final DurableRecord STARTED = new DurableRecord.Started(SELF, new Start(1, 9));
  private static final DurableRecord BEGUN = new DurableRecord.Begun(founding(ALONE));

  @TempDir private Path directory;

  static Stream<Named<DurableRecord>> signsOfUse() {
    Entry commit = entry(new Content.Append(1, 0, 1, Bytes.EMPTY));
    return Stream.of(
        named("a vote for a commit", accepted(commit)),
        named("a learned commit", new DurableRecord.Learned(FIRST, commit)),
        named("a part of a snapshot", new DurableRecord.Staged(FIRST, commit)),
        named("a snapshot of commits", new DurableRecord.Installed(footing(ALONE, 1))),
        named("a snapshot of two members", new DurableRecord.Installed(footing(TWO, 0))),
        named("a truncation", new DurableRecord.Truncated(footing(ALONE, 1))),
        named("a proposal of two members", new DurableRecord.Held(founding(TWO))),
        named("a beginning of two members", new DurableRecord.Begun(founding(TWO))),
        named("an admission", new DurableRecord.VotesAfter(FIRST, BALLOT)));
  }

  @ParameterizedTest
  @MethodSource("signsOfUse")
  void aLogThatWasUsedStays(DurableRecord sign) throws IOException {
    write(STARTED, BEGUN, sign, accepted(entry(new Content.NoOp())));
    assertThat(stays()).isTrue();
  }

  @Test
  void aLogWithoutACommitGoes() throws IOException {
    write(STARTED, BEGUN, accepted(entry(new Content.BeginEpoch(1, Bytes.EMPTY))));
    remember(ENSEMBLE, ALONE);
    assertThat(stays()).isFalse();
  }

  @Test
  void theSuccessorOfALostLogStays() throws IOException {
    write(new DurableRecord.Joined(Optional.of(ENSEMBLE)), STARTED, BEGUN);
    assertThat(stays()).isTrue();
  }

  @Test
  void aDamagedLogStays() throws IOException {
    write(STARTED, BEGUN, new DurableRecord.Promised(BALLOT));
    Path segments = directory.resolve("log/current");
    try (Stream<Path> files = Files.list(segments)) {
      Path first = files.findFirst().orElseThrow();
      Files.write(first, Arrays.copyOf(Files.readAllBytes(first), 600));
    }
    assertThat(stays()).isTrue();
  }

  @Test
  void aLogStaysBesideTheMemoryOfAnotherOrOfMoreMembers() throws IOException {
    write(STARTED, BEGUN);
    remember(new EnsembleId(5, 6), ALONE);
    assertThat(stays()).isTrue();
    remember(ENSEMBLE, TWO);
    assertThat(stays()).isTrue();
  }

  private boolean stays() throws IOException {
    UnusedLog.setAside(options());
    return Files.exists(options().directory());
  }

  private void write(DurableRecord... records) throws IOException {
    try (SegmentedStore store =
        SegmentedStore.open(options().directory(), SELF.id(), new SegmentSizes(8192, 1024))) {
      store.append(List.of(records), List::of);
    }
  }

  private void remember(EnsembleId ensemble, Membership members) throws IOException {
    EnsembleFile.at(options().memory(), options().beginning())
        .keep(ensemble, members, new AddressBook());
  }

  private LogOptions options() {
    return LogOptions.alone(directory.resolve("log"));
  }

  private static BootstrapRecord founding(Membership members) {
    return new BootstrapRecord(ENSEMBLE, 1, members);
  }

  private static Footing footing(Membership members, long version) {
    return new Footing(new LogBase(ENSEMBLE, FIRST, members, 1, version), FIRST);
  }

  private static Entry entry(Content content) {
    return new Entry(new ProposalTag(9, 1), content);
  }

  private static DurableRecord accepted(Entry entry) {
    return new DurableRecord.Accepted(FIRST, new Vote(BALLOT, entry));
  }
}
