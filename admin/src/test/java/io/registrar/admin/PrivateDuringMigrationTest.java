package io.registrar.admin;

import static io.registrar.admin.DecodedAnswers.ask;
import static io.registrar.admin.EmbeddedMaster.NOTES;
import static io.registrar.admin.EmbeddedMaster.SECRETS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.registrar.Principal;
import io.registrar.Registrar;
import io.registrar.RegistrarOptions;
import io.registrar.admin.EmbeddedMaster.Note;
import io.registrar.internal.base.thread.Daemons;
import io.registrar.internal.registrar.header.HeaderMigration;
import io.registrar.internal.registrar.header.RegistryHeader;
import io.registrar.internal.tools.login.DrawnSecret;
import io.registrar.leader.LeaderElector;
import io.registrar.memory.SharedMemory;
import io.registrar.record.MasterInfo;
import io.registrar.record.Migration;
import io.registrar.record.RecordType;
import io.registrar.spi.Batch;
import io.registrar.spi.Election;
import io.registrar.spi.Floor;
import io.registrar.spi.Limits;
import io.registrar.spi.Snapshot;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import io.registrar.spi.StorageSession;
import io.registrar.testing.ForwardingSession;
import io.registrar.testing.ForwardingStorage;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Holds a conversion after each of its commits. A master of each program, which has followed or
 * starts there, is then asked for each stored kind on each route that shows values.
 */
@Tag("slow")
class PrivateDuringMigrationTest {
  private static final Duration LONG = Duration.ofMinutes(10);
  private static final ConditionFactory SOON =
      await().pollInSameThread().pollInterval(Duration.ofMillis(5)).atMost(Duration.ofMinutes(2));
  private static final String VALUE = "hunter2";
  private static final String OPERATOR = DrawnSecret.draw();
  private static final String ADMINISTRATOR = DrawnSecret.draw();
  private static final RecordType<Note> VAULT = RecordType.json("vault", Note.class, Note::id);
  private static final RecordType<Note> OPEN = RecordType.json("open", Note.class, Note::id);
  private static final List<String> ROUTES = List.of("/snapshot", "/records", "/watch");

  enum Program {
    OUTDATED,
    WITH_ANOTHER_MIGRATION,
    UP_TO_DATE
  }

  @TempDir private Path work;
  private final SharedMemory memory = new SharedMemory();

  /** Has the masters' election, which is taken, so that none of them finishes the conversion. */
  private final SharedMemory elsewhere = new SharedMemory();

  private final Semaphore committed = new Semaphore(0);
  private final Semaphore goOn = new Semaphore(0);
  private final Map<Program, EmbeddedMaster> masters = new EnumMap<>(Program.class);
  private final Set<String> privateMidway = new TreeSet<>();
  private int number;
  private boolean restarted;

  @AfterEach
  void close() {
    goOn.release(1000);
    masters.values().forEach(EmbeddedMaster::close);
  }

  @ParameterizedTest(name = "migration {0}, restarted: {1}")
  @CsvSource({"1, false", "2, true"})
  void noValueGetsOutAfterAnyCommit(int number, boolean restarted) throws Exception {
    this.number = number;
    this.restarted = restarted;
    Files.write(
        work.resolve("credentials"),
        List.of(
            "o operator " + DrawnSecret.kept(OPERATOR),
            "a administrator " + DrawnSecret.kept(ADMINISTRATOR)));
    fill();
    try (LeaderElector elected = EmbeddedMaster.on(elsewhere, work.resolve("elected")).start()) {
      SOON.until(() -> elected.registrar().isPresent());
      askEverybody();
      var conversion = new FutureTask<>(() -> recover(heldAfterCommits(), Program.UP_TO_DATE));
      Daemons.start("converting", conversion);
      while (isHeld(conversion)) {
        askEverybody();
        goOn.release();
      }
      goOn.release(1000);
      conversion.get().close();
    }
    assertThat(privateMidway)
        .as("the kinds that have held the value in the middle of the conversion")
        .contains("secret", "vault", "note", "registrar-parked-0");
  }

  private boolean isHeld(FutureTask<?> conversion) {
    SOON.until(() -> committed.availablePermits() > 0 || conversion.isDone());
    return committed.tryAcquire();
  }

  private void askEverybody() throws Exception {
    Set<String> kinds = new TreeSet<>();
    long version;
    HeaderMigration had;
    try (Storage storage = memory.open();
        Snapshot stored = storage.read(LONG)) {
      version = stored.version();
      had = RegistryHeader.of(stored.header()).migrated();
      for (var next = stored.next(); next.isPresent(); next = stored.next()) {
        kinds.add(next.get().key().kind());
      }
    }
    for (Program program : Program.values()) {
      if (restarted || !masters.containsKey(program)) {
        Optional.ofNullable(masters.put(program, start(program))).ifPresent(EmbeddedMaster::close);
      }
      EmbeddedMaster master = masters.get(program);
      URI port = master.admin.address();
      String who = program + " at " + had;
      boolean fits = program == Program.UP_TO_DATE || had.begun() < number;
      SOON.alias(who).until(() -> fits ? hasReached(port, version) : refuses(master));
      assertThat(leaks(port, kinds)).as(who).isEmpty();
      if (fits) {
        assertThat(ask(port, "GET", "/snapshot?kind=open", OPERATOR)).as(who).contains("free");
      }
    }
    if (had.begun() > had.done()) {
      URI port = masters.get(Program.OUTDATED).admin.address();
      for (String kind : kinds) {
        if (ask(port, "GET", "/snapshot?kind=" + kind, ADMINISTRATOR).contains(VALUE)) {
          privateMidway.add(kind);
        }
      }
    }
  }

  private static boolean hasReached(URI port, long version) throws Exception {
    return ask(port, "GET", "/records", OPERATOR).contains("\"version\":" + version + ",");
  }

  private boolean refuses(EmbeddedMaster master) {
    String why = master.elector.health().explanation();
    return why.contains("application's migration " + number)
        || why.contains("another migration " + number);
  }

  private static List<String> leaks(URI port, Set<String> kinds) throws Exception {
    List<String> targets = new ArrayList<>(List.of("/registry", "/history", "/status", "/master"));
    for (String route : ROUTES) {
      targets.add(route);
      kinds.forEach(kind -> targets.add(route + "?kind=" + kind));
    }
    List<String> leaks = new ArrayList<>();
    for (String target : targets) {
      if (ask(port, "GET", target, OPERATOR).contains(VALUE)) {
        leaks.add(target);
      }
    }
    return leaks;
  }

  private Migration[] migrations(Program program) {
    List<Migration> known = new ArrayList<>();
    for (int earlier = 1; earlier < number; earlier++) {
      known.add(Migration.of(earlier, "earlier"));
    }
    switch (program) {
      case OUTDATED -> {}
      case WITH_ANOTHER_MIGRATION -> known.add(Migration.of(number, "another"));
      case UP_TO_DATE -> // into a new kind, a public one, and its own, where results are parked
          known.add(
              Migration.of(number, "spread")
                  .convertEach(SECRETS, VAULT, List::of)
                  .convertEach(SECRETS, NOTES, List::of)
                  .convertEach(
                      SECRETS, SECRETS, it -> List.of(new Note("z" + it.id(), it.text()))));
    }
    return known.toArray(Migration[]::new);
  }

  /** With enough for several commits. */
  private void fill() throws Exception {
    try (Registrar old = recover(memory.open(), Program.OUTDATED)) {
      old.applyAndWait(
              edit -> {
                edit.put(OPEN, new Note("o", "free"));
                for (int i = 0; i < Limits.LEAST_BATCH_KEYS / 6; i++) {
                  edit.put(SECRETS, new Note("k" + i, VALUE));
                }
                return true;
              },
              Principal.MASTER)
          .result();
    }
  }

  private Registrar recover(Storage storage, Program program) throws Exception {
    return Registrar.recover(
        storage,
        RegistrarOptions.leading(new MasterInfo("m", "", "", ""))
            .types(List.of(SECRETS, NOTES, VAULT, OPEN))
            .migrations(List.of(migrations(program)))
            .storeTimeout(LONG)
            .fetchTimeout(LONG)
            .trustedClock(Clock.systemUTC()) // so that it commits nothing of its own
            .build());
  }

  private EmbeddedMaster start(Program program) throws Exception {
    var builder =
        LeaderElector.on("memory", Files.createTempDirectory(work, "master"), this::neverElected)
            .types(VAULT, OPEN)
            .migrations(migrations(program));
    String credentials = work.resolve("credentials").toString();
    return new EmbeddedMaster(
        builder, Map.of("credentials", credentials, "private_kinds", "secret"));
  }

  private Storage neverElected() throws StorageException {
    Storage other = elsewhere.open();
    return new ForwardingStorage(memory.open()) {
      @Override
      public Election election() throws StorageException {
        return other.election();
      }

      @Override
      public void close() {
        other.close();
        super.close();
      }
    };
  }

  private Storage heldAfterCommits() throws StorageException {
    return new ForwardingStorage(memory.open()) {
      @Override
      public StorageSession acquire(String owner, Floor floor, Duration timeout)
          throws StorageException {
        return new ForwardingSession(super.acquire(owner, floor, timeout)) {
          @Override
          public long commit(Batch batch, Duration within) throws StorageException {
            long version = super.commit(batch, within);
            committed.release();
            goOn.acquireUninterruptibly();
            return version;
          }
        };
      }
    };
  }
}
