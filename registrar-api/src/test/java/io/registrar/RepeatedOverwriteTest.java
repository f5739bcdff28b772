package io.registrar;

import static io.registrar.RegistryImport.AHEAD;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.registrar.RegistryOrigin.Role;
import io.registrar.internal.registrar.commit.InMemorySnapshot;
import io.registrar.internal.registrar.header.FencedHead;
import io.registrar.internal.registrar.header.HeaderLineage;
import io.registrar.internal.registrar.header.RegistryHeader;
import io.registrar.memory.InMemoryStorage;
import io.registrar.record.MasterInfo;
import io.registrar.record.Registry;
import io.registrar.spi.CommitUnknownException;
import io.registrar.spi.Floor;
import io.registrar.spi.Header;
import io.registrar.spi.IncompatibleException;
import io.registrar.spi.Snapshot;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import java.time.Duration;
import java.util.Objects;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Restores in place, one after the other: each loss counts once, and nobody overlooks it. */
class RepeatedOverwriteTest {
  private static final Duration LONG = Duration.ofMinutes(1);

  private Storage storage = new InMemoryStorage();
  private long highest;
  private Backup first;

  private record Backup(Registry registry, Header header) {
    String id() {
      return RegistryHeader.read(header).registry();
    }

    RegistryImport into(Storage target) {
      return new RegistryImport(
          () -> new InMemorySnapshot(registry, header),
          target,
          Role.SUCCESSOR,
          Progress.NONE,
          LONG);
    }
  }

  @BeforeEach
  void backUp() throws Exception {
    first = takeTokens();
  }

  @Tag("slow")
  @ParameterizedTest
  @ValueSource(ints = {0, 10})
  void tokensRiseThroughAThousandOfOldAndFreshBackups(int byRelease200) throws Exception {
    restoreAsRelease200(byRelease200);
    Backup fresh = takeTokens();
    long start = position();
    for (int i = 0; i < 1_000; i++) {
      overwrite(i % 2 == 0 ? first : fresh);
      fresh = takeTokens();
    }
    assertThat(position() - start).isBetween(1_000 * AHEAD, 1_001 * AHEAD);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3})
  void aResumedOneCountsItsLossOnce(int commits) throws Exception {
    restoreAsRelease200(3);
    long before = position();
    String id = header().registry();

    assertThatThrownBy(
            () -> first.into(new CutOffStorage(storage, commits)).overwrite(id, it -> {}))
        .isInstanceOf(CommitUnknownException.class);
    RegistryImport.Imported resumed = first.into(storage).overwrite(id, it -> {});

    assertThat(first.into(storage).overwrite(id, it -> {})).isEqualTo(resumed);
    assertThat(position() - before).isBetween(AHEAD, AHEAD + 10);
    takeTokens();
  }

  @Test
  void oneThatWasCutOffIsCompletedOnlyUnderItsOwnId() throws Exception {
    overwrite(first);
    String id = header().registry();
    assertThatThrownBy(() -> first.into(new CutOffStorage(storage, 1)).overwrite(id, it -> {}))
        .isInstanceOf(CommitUnknownException.class);

    assertThatThrownBy(first.into(storage)::run).hasMessageContaining("--overwrite=" + id);
    for (String other : new String[] {first.id(), header().registry()}) {
      assertThatThrownBy(() -> first.into(storage).overwrite(other, it -> {}))
          .hasMessageContaining("--overwrite=" + id);
    }
  }

  @Test
  void headsWatchesAndWitnessesSeeTheBackupAsTheOrigin() throws Exception {
    long epoch = first.registry.epoch();
    long saved = first.registry.version();
    // So many that the header forgets the loss of the backup's registry.
    for (int i = 0; i < 9; i++) {
      overwrite(first);
    }
    Backup lost = takeTokens();
    overwrite(first);
    RegistryHeader now = header();

    assertThat(RegistryHead.of(now).origin())
        .contains(new RegistryOrigin(first.id(), epoch, saved, Role.SUCCESSOR));
    assertThat(now.relatives()).contains(first.id(), lost.id());
    HeaderLineage watch = new HeaderLineage(now);
    assertThat(watch.undoes(first.id(), saved)).isFalse();
    assertThat(watch.undoes(first.id(), saved + 1)).isTrue();
    assertThat(watch.undoes(lost.id(), lost.registry.version())).isTrue();
    assertThat(now.covers(new RegistryLoss(first.id(), epoch, saved), null, 0, 0)).isTrue();
    assertThat(now.covers(new RegistryLoss(first.id(), epoch, saved + 1), null, 0, 0)).isFalse();
  }

  /** Release 2.0.0 reads the stored origin as it is. */
  @Test
  void theStoredOriginGivesNoOffsetAndNamesNoRegistry() throws Exception {
    long lost = position();
    overwrite(first);

    assertThat(header().tokenOffset()).isZero();
    assertThat(header().origin())
        .isEqualTo(
            new RegistryOrigin(
                first.id() + "@" + first.registry.version(),
                first.registry.epoch(),
                lost,
                Role.SUCCESSOR));
  }

  @Test
  void tokensRiseThroughLaterMovesAndLosses() throws Exception {
    restoreAsRelease200(3);
    overwrite(first);
    takeTokens();
    Storage source = storage;
    move();
    new MovedRegistry(source, storage, LONG).takeBack(new RegistryMove.Place("old", ""));
    storage = source;
    takeTokens();
    overwrite(first);
    highest = (position() + 50 * AHEAD) << 16;
    new RegistryLoss("another", 1, highest >> 16).acceptIn(storage, LONG);
    takeTokens();
    move();
    takeTokens();
    overwrite(first);
    takeTokens();
  }

  @Test
  void oneThatWouldUseUpTheTokensIsRefusedBeforeItFences() throws Exception {
    restoreAsRelease200(15);
    assertRefused("no fencing tokens");
    takeTokens();
  }

  @Test
  void aRegistryWithoutTokensIsRestoredWhileItHasVersions() throws Exception {
    raiseVersion(1L << 50);
    overwrite(first);
    assertThat(position()).isBetween((1L << 50) + AHEAD, (1L << 50) + 2 * AHEAD);

    raiseVersion(Long.MAX_VALUE - AHEAD);
    assertRefused("no versions");
  }

  private void assertRefused(String why) throws Exception {
    try (Snapshot before = storage.read(LONG)) {
      assertThatThrownBy(() -> overwrite(first))
          .isInstanceOf(IncompatibleException.class)
          .hasMessageContainingAll(why, "nothing was changed");
      try (Snapshot after = storage.read(LONG)) {
        assertThat(after.epoch()).isEqualTo(before.epoch());
        assertThat(after.header()).isEqualTo(before.header());
      }
    }
  }

  /** That release stores the backup as the origin, and so counts the loss twice. */
  private void restoreAsRelease200(int times) throws Exception {
    for (int i = 0; i < times; i++) {
      overwrite(first);
      try (FencedHead head = FencedHead.acquire(storage, "2.0.0", Floor.NONE, LONG)) {
        head.replace(head.header().from(Objects.requireNonNull(head.header().source())));
      }
      takeTokens();
    }
  }

  private void raiseVersion(long version) throws StorageException {
    try (FencedHead head = FencedHead.acquire(storage, "a test", new Floor(0, version), LONG)) {
      head.replace(head.header());
    }
  }

  private void overwrite(Backup backup) throws Exception {
    backup.into(storage).overwrite(header().registry(), former -> {});
  }

  private void move() throws Exception {
    try (Registrar leader = lead()) {
      storage = new InMemoryStorage();
      new RegistryMove(storage, new RegistryMove.Place("new", ""), Progress.NONE, LONG).run(leader);
    }
  }

  /** Returns a backup from between the two tokens that it takes. */
  private Backup takeTokens() throws Exception {
    try (Registrar leader = lead()) {
      takeToken(leader);
      try (Snapshot now = leader.snapshot()) {
        Backup backup = new Backup(leader.registry(), now.header());
        takeToken(leader);
        return backup;
      }
    }
  }

  private void takeToken(Registrar leader) throws Exception {
    long token = leader.applyAndWait(RegistryEdit::fencingToken).result();
    assertThat(token).isGreaterThan(highest);
    highest = token;
  }

  private Registrar lead() throws RecoveryException {
    return Registrar.recover(
        storage, RegistrarOptions.leading(new MasterInfo("m", "", "", "")).build());
  }

  private RegistryHeader header() throws StorageException {
    try (Snapshot now = storage.read(LONG)) {
      return RegistryHeader.of(now.header());
    }
  }

  private long position() throws StorageException {
    try (Snapshot now = storage.read(LONG)) {
      return now.version() + header().tokenOffset();
    }
  }
}
