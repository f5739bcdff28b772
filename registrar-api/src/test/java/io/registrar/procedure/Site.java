package io.registrar.procedure;

import static io.registrar.procedure.Place.TIMEOUT;

import io.registrar.MovedRegistry;
import io.registrar.Progress;
import io.registrar.RecoveryException;
import io.registrar.RegistrarException;
import io.registrar.RegistryHead;
import io.registrar.RegistryImport;
import io.registrar.RegistryLoss;
import io.registrar.RegistryMove;
import io.registrar.RegistryOrigin.Role;
import io.registrar.RegistryState;
import io.registrar.procedure.Step.Action;
import io.registrar.procedure.Step.Fault;
import io.registrar.snapshot.SnapshotFile;
import io.registrar.spi.Snapshot;
import io.registrar.spi.StorageException;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Three machines, their storages and their operators, who take steps with the library's code. */
final class Site implements AutoCloseable {
  private static final Pattern ADVISED = Pattern.compile("--accept_loss=(\\S+)");

  final Ledger ledger = new Ledger();
  final List<Host> hosts = new ArrayList<>();
  final List<Place> places = new ArrayList<>();
  final List<Backup> backups = new ArrayList<>();

  /** What happened, for the report of a failure, and the count of each kind of success. */
  final List<String> trace = new ArrayList<>();

  final List<Action> succeeded = new ArrayList<>();

  private final List<Place.Dump> dumps = new ArrayList<>();
  private final List<CrashingProcess.LateCommit> delayed = new ArrayList<>();
  private final List<Refused> refusals = new ArrayList<>();
  private Place home = newPlace();
  private Place from = home;
  private Place to = newPlace();
  private Step previous = new Step(Action.LEAD, 0, 0, Fault.NONE, 0);
  private int agents;

  /** A snapshot file. */
  record Backup(byte[] bytes, RegistryState state) {}

  private record Refused(RegistryLoss loss, Place place) {}

  Site(Path directory) throws IOException {
    for (int i = 0; i < 3; i++) {
      hosts.add(new Host(directory.resolve("host-" + i), ledger));
    }
  }

  /** Where a master last led. */
  Place home() {
    return home;
  }

  Place newPlace() {
    places.add(new Place(places.size()));
    return places.get(places.size() - 1);
  }

  CrashingProcess process() {
    return new CrashingProcess(ledger, delayed);
  }

  /** Any step may be refused; none may break an invariant. */
  void take(Step drawn) throws Exception {
    boolean again = drawn.action() == Action.REPEAT;
    Step step = again ? new Step(previous.action(), previous.who(), 0, Fault.NONE, 0) : drawn;
    previous = step;
    trace.add(step.toString());
    try {
      if (perform(step, process().taking(step, () -> overtake(step)))) {
        succeeded.add(step.action());
      }
    } catch (StorageException | RegistrarException e) {
      trace.add("    refused: " + e.getMessage());
    }
    for (Host host : hosts) {
      if (host.leading().filter(now -> now.process().isDead()).isPresent()) {
        host.die();
      }
    }
    ledger.check(places);
  }

  private boolean perform(Step step, CrashingProcess process) throws Exception {
    Host host = hosts.get(step.who() % hosts.size());
    Optional<Host> leader = leader(step);
    switch (step.action()) {
      case LEAD, STAND_BY -> start(host, flags(step), step, process);
      case STOP -> host.stop();
      case DIE -> host.die();
      case LOSE_DIRECTORY -> host.loseDirectory();
      case WRITE, MOVE_LIVE -> {
        if (leader.isEmpty()) {
          return false;
        }
        leader.get().leading().get().process().taking(step, () -> {});
        if (step.action() == Action.WRITE) {
          leader.get().write("a" + ++agents);
        } else {
          move(leader.get(), step);
        }
      }
      case MOVE_OFFLINE -> {
        if (home.head().isEmpty()) {
          return false;
        }
        host.lead(home, process.taking(step, () -> {}));
        move(host, step);
      }
      case FINISH, TAKE_BACK -> settle(step.action(), step.where(), process);
      case SAVE -> backups.add(save(flags(step)));
      case RESTORE_COPY, REPLACE -> {
        if (backups.isEmpty()) {
          return false;
        }
        Role role = step.action() == Action.REPLACE ? Role.SUCCESSOR : Role.COPY;
        restore(pick(backups, step.who()), target(step), role, process);
      }
      case DUMP -> Optional.of(flags(step).dump()).filter(Site::isUsed).ifPresent(dumps::add);
      case ROLL_BACK -> {
        return !dumps.isEmpty() && rollBack(pick(dumps, step.who()));
      }
      case LOSE_STORAGE -> lose(flags(step));
      case ACCEPT_LOSS -> {
        return !refusals.isEmpty() && accept(pick(refusals, step.who()), process);
      }
      case LAND_DELAYED -> {
        if (delayed.isEmpty()) {
          return false;
        }
        delayed.remove(step.who() % delayed.size()).land();
      }
      case REPEAT -> throw new AssertionError("replaced by the previous step");
    }
    return true;
  }

  private static boolean isUsed(Place.Dump dump) {
    return !dump.records().isEmpty();
  }

  /** Mostly the latest. */
  private static <T> T pick(List<T> all, int choice) {
    return all.get(choice < 40 ? all.size() - 1 : choice % all.size());
  }

  private Optional<Host> leader(Step step) {
    List<Host> leaders = hosts.stream().filter(host -> host.leading().isPresent()).toList();
    return leaders.isEmpty()
        ? Optional.empty()
        : Optional.of(leaders.get(step.who() % leaders.size()));
  }

  /** The current flags, the old or the new ones of the last move or restore, or any. */
  private Place flags(Step step) {
    int choice = step.where();
    return choice < 28 ? home : choice < 38 ? from : choice < 54 ? to : pick(places, choice);
  }

  /** The last target again, a new one, or any. */
  private Place target(Step step) {
    to = step.where() < 10 ? to : step.where() < 55 ? newPlace() : pick(places, step.where());
    return to;
  }

  private void start(Host host, Place place, Step step, CrashingProcess process) throws Exception {
    trace.add("    " + host + " with " + place);
    process.taking(step, () -> {});
    try {
      if (step.action() == Action.LEAD) {
        host.lead(place, process);
        home = place;
      } else {
        host.standBy(place, process, step.at());
      }
    } catch (RecoveryException e) {
      e.loss().ifPresent(loss -> refusals.add(new Refused(loss, place)));
      throw e;
    }
  }

  private void move(Host host, Step step) throws Exception {
    Host.Leading now = host.leading().orElseThrow();
    from = now.place();
    Place target = target(step);
    trace.add("    " + host + " from " + from + " to " + target);
    new RegistryMove(now.process().open(target), target.flags(), Progress.NONE, TIMEOUT)
        .run(now.registrar());
    host.stop();
  }

  /** Mostly with the right flags; sometimes with the two swapped, or a wrong target. */
  private void settle(Action action, int choice, CrashingProcess process) throws StorageException {
    Place source = choice >= 50 && choice < 56 ? to : from;
    Place target = choice < 50 ? to : choice < 56 ? from : pick(places, choice);
    trace.add("    " + action + " from " + source + " to " + target);
    MovedRegistry both = new MovedRegistry(process.open(source), process.open(target), TIMEOUT);
    if (action == Action.FINISH) {
      both.finish();
    } else {
      both.takeBack(source.flags());
    }
  }

  private void overtake(Step step) {
    try {
      settle(step.who() % 2 == 0 ? Action.FINISH : Action.TAKE_BACK, step.who(), process());
    } catch (StorageException e) {
      trace.add("    the other operator is refused: " + e.getMessage());
    }
  }

  Backup save(Place place) throws StorageException, IOException {
    ByteArrayOutputStream file = new ByteArrayOutputStream();
    try (Snapshot now = place.engine().read(TIMEOUT)) {
      SnapshotFile.write(now, file, Progress.NONE);
      return new Backup(file.toByteArray(), RegistryHead.of(now).state());
    }
  }

  /** For a moved source, follows the advice of the refusal that must come first. */
  void restore(Backup backup, Place target, Role role, CrashingProcess process)
      throws StorageException {
    RegistryImport restore =
        new RegistryImport(
            () -> SnapshotFile.open("a backup", new ByteArrayInputStream(backup.bytes())),
            process.open(target),
            role,
            Progress.NONE,
            TIMEOUT);
    try {
      restore.run();
    } catch (StorageException e) {
      Matcher advised = ADVISED.matcher(e.getMessage());
      if (role == Role.COPY || !advised.find()) {
        throw e;
      }
      RegistryLoss loss = RegistryLoss.parse(advised.group(1));
      ledger.accepted(loss);
      restore.accepting(loss).run();
      return;
    }
    if (backup.state() != RegistryState.ACTIVE) {
      throw new AssertionError("a moved source was restored, and no loss accepted");
    }
  }

  private boolean rollBack(Place.Dump dump) throws Exception {
    ledger.rolledBack(dump.head().orElseThrow(), dump.of().head());
    lose(dump.of());
    dump.of().rollBack(dump);
    trace.add("    " + dump.of() + " to version " + dump.version());
    return true;
  }

  private void lose(Place place) throws IOException {
    for (Host host : hosts) {
      if (host.leading().filter(now -> now.place() == place).isPresent()) {
        host.stop();
      }
    }
    place.lose();
  }

  private boolean accept(Refused refused, CrashingProcess process) throws StorageException {
    trace.add("    " + refused);
    ledger.accepted(refused.loss());
    return refused.loss().acceptIn(process.open(refused.place()), TIMEOUT);
  }

  @Override
  public void close() throws IOException {
    for (Host host : hosts) {
      host.stop();
    }
  }
}
