package io.registrar.cluster.life;

import io.registrar.RegistryHead;
import io.registrar.record.Records;
import io.registrar.spi.Snapshot;
import io.registrar.spi.StorageException;
import io.registrar.spi.StoredRecord;
import io.registrar.testing.SettableClock;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** One registry with its storage, master and files, beside the model of it. */
final class World implements AutoCloseable {
  static final Duration PATIENCE = Duration.ofMinutes(1);

  /** Java orders the last four otherwise than a storage does. */
  private static final List<String> IDS = List.of("a", "a/é", "b", "ａ", "ｚ/1", "😀", "😀/ｂ");

  /**
   * @param generation how many restores and moves the registry had had
   */
  record Backup(Path file, Model model, String registry, int generation) {}

  final MortalStorage storage = new MortalStorage();
  final SettableClock clock = new SettableClock(Instant.parse("2030-01-01T00:00:00Z"));
  final List<Backup> backups = new ArrayList<>();
  final Random random;

  /** Only some lives have them, because they are slow. */
  final boolean hasLargePrices;

  Model model = new Model();

  /** The one that leads, or has led last. */
  Program program = new Program(List.of(), 0, false);

  String place = "first";
  int generation;

  /** No master has led since a move. Its witness could not follow the registry any further. */
  boolean hasJustMoved;

  private final List<String> story = new ArrayList<>();
  private final Path home;
  private final Map<Reached, Integer> counts;
  private @Nullable Master master;
  private int numbers = 10_000;

  World(long seed, Path home, Map<Reached, Integer> counts) {
    // The first numbers of neighbouring seeds are alike.
    this.random = new Random(new Random(seed).nextLong());
    this.home = home;
    this.counts = counts;
    this.hasLargePrices = seed % 3 == 0;
  }

  boolean oneIn(int cases) {
    return random.nextInt(cases) == 0;
  }

  <T> T any(Collection<T> choices) {
    return List.copyOf(choices).get(random.nextInt(choices.size()));
  }

  /** One of those that are wanted, most of the time. */
  <T> T mostly(Collection<T> choices, Predicate<T> wanted) {
    List<T> best = choices.stream().filter(wanted).toList();
    return any(best.isEmpty() || oneIn(4) ? choices : best);
  }

  /** A value that no record has had, in today's form. */
  Item newItem() {
    Form<?> form =
        oneIn(3) ? program.formOf(Form.Family.PRICE).orElseThrow() : any(program.forms());
    Optional<Instant> stamp =
        oneIn(3) ? Optional.of(clock.instant().minus(Duration.ofHours(20))) : Optional.empty();
    boolean large = hasLargePrices && form.family() == Form.Family.PRICE;
    Item item = new Item(form, any(IDS), numbers++, stamp, large);
    List<Item> others = model.records.values().stream().filter(it -> it.form() == form).toList();
    return others.isEmpty() || !oneIn(4) ? item : item.named(any(others).id());
  }

  String newName(String stem) {
    return stem + "-" + numbers++;
  }

  Path newFile(String stem) {
    return home.resolve(newName(stem));
  }

  Path work() {
    return home.resolve("work");
  }

  void tell(String step) {
    story.add(step);
  }

  String lastSteps() {
    List<String> steps = new ArrayList<>(story);
    Collections.reverse(steps);
    return String.join("\n", steps);
  }

  void reached(Reached what) {
    counts.merge(what, 1, Integer::sum);
  }

  boolean isLed() {
    return master != null;
  }

  Master master() {
    return Objects.requireNonNull(master, "nobody leads");
  }

  /** Call {@link #stop} first. */
  Master start(Program next) {
    master = new Master(next, this);
    return master;
  }

  void stop() {
    if (master != null) {
      master.close();
      master = null;
    }
    storage.revive();
  }

  /** Now and then, plans a kill after at most that many commits. */
  void mayKill(int oneIn, int mostCommits) {
    if (oneIn(oneIn)) {
      killAfter(random.nextInt(mostCommits + 1));
    }
  }

  void killAfter(int commits) {
    tell("  with a kill after " + commits + " commits");
    storage.killAfter(commits);
  }

  /** Whether the planned kill has come. Nobody leads then. */
  boolean wasKilled() {
    boolean killed = storage.spare();
    if (killed) {
      stop();
    }
    return killed;
  }

  /**
   * Ends a step of one commit, and returns whether its answer counts. After a kill, the step must
   * have had its whole effect, or none.
   */
  boolean commits(Model next, boolean reportedDone) throws StorageException {
    boolean killed = wasKilled();
    if (killed && !reportedDone && !Model.Contents.of(stored()).equals(next.contents())) {
      reached(Reached.KILL_BEFORE_A_CHANGE);
      return false;
    }
    if (killed) {
      reached(Reached.KILL_AFTER_A_CHANGE);
    }
    model = next;
    return !killed;
  }

  Records stored() throws StorageException {
    try (Snapshot snapshot = storage.read(place)) {
      List<StoredRecord> all = new ArrayList<>();
      for (var next = snapshot.next(); next.isPresent(); next = snapshot.next()) {
        all.add(next.get());
      }
      return Records.load(all, List.of());
    }
  }

  long epoch() throws StorageException {
    try (Snapshot snapshot = storage.read(place)) {
      return snapshot.epoch();
    }
  }

  /** What a file would hold that is saved now. */
  Backup asBackup(Path file) throws StorageException {
    try (Snapshot snapshot = storage.read(place)) {
      return new Backup(file, model.copy(), RegistryHead.of(snapshot).registry(), generation);
    }
  }

  @Override
  public void close() {
    stop();
  }
}
