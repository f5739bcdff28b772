package io.registrar.campaign.ioerrors;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.registrar.campaign.ioerrors.Verdict.Outcome;
import io.registrar.leader.LeaderElector;
import io.registrar.leader.LeaderEnd;
import io.registrar.record.Registry;
import io.registrar.spi.UnavailableException;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.OperatingSystemMXBean;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * One life with one fault, judged by the rule: once the disk works again, the master writes within
 * 30 s, or has ended with a message that names the file and the cause. Its next start has every
 * acknowledged write and no refused one.
 */
final class Trial {
  private static final int RULE_SECONDS = 30;

  /** For what the rule sets no time. */
  private static final int PATIENCE_SECONDS = 90;

  private static final int MOST_FAILED_CALLS_IN_A_SECOND = 500;
  private static final Pattern REPAIR_OF_FILES =
      Pattern.compile("\\baside\\b|a backup|empty directory|--salvage|accept-loss");

  /** LevelDB's engines drop the error of these calls, so the message can only name the call. */
  private static final Pattern ERROR_HIDDEN =
      Pattern.compile("CURRENT could not be examined|size could not be read|has failed to list");

  /** An election that a stalled process has lost; the fault may have had no part in it. */
  private static final Pattern LOST_ELECTION =
      Pattern.compile("^(its lease was lost: it was cut off|another master took over first)");

  private static final int MOST_LOAD_PER_PROCESSOR = 5;

  private final Case fault;
  private final Disk disk;
  private final Masters masters;
  private final List<String> violations = new ArrayList<>();

  /** Those of the violations that an overloaded machine may have caused. */
  private final List<String> doubtful = new ArrayList<>();

  Trial(Case fault, Disk disk) {
    this.fault = fault;
    this.disk = disk;
    masters = new Masters(disk, fault.site().setUp(), fault.after());
  }

  /** Waits so many seconds after the phase for a call that has not come yet. */
  Verdict run(int lingerSeconds) throws IOException, InterruptedException {
    Outcome outcome = Outcome.NOT_REACHED;
    try (masters) {
      if (strike(lingerSeconds)) {
        outcome = fault.site().phase() == Phase.CLOSE ? Outcome.CLOSED : judgeTheMaster();
        Remains.spinningThreads().ifPresent(violations::add);
        masters.close();
        judgeTheNextStart();
      }
    }
    Remains.threads().ifPresent(violations::add);
    Remains.openFiles(disk.home()).ifPresent(violations::add);
    if (!violations.isEmpty() && violations.equals(doubtful)) {
      outcome = Outcome.TOO_BUSY;
    }
    int failedCalls = disk.hasStruck() ? disk.failedCalls() : 0;
    return new Verdict(
        fault, outcome, failedCalls, String.join("; ", violations).replace(disk.home() + "/", ""));
  }

  /** Returns with the disk sound again; false if no call has failed. */
  private boolean strike(int lingerSeconds) throws IOException {
    Life life = new Life(fault.site().setUp(), masters, disk);
    life.leadUpTo(fault.site().phase());
    disk.arm(fault);
    life.live(fault.site().phase());
    if (Waits.within(lingerSeconds, disk::hasStruck) && fault.spread() == Case.Spread.LASTING) {
      letItLast();
    } else if (disk.hasStruck() && fault.spread().isPair()) {
      awaitTheSecond();
    }
    disk.lift();
    return disk.hasStruck();
  }

  /** A write lets a master that has failed in the background close its storage, and open it. */
  private void awaitTheSecond() throws IOException {
    for (int i = 0; i < 12 && disk.failedCalls() < 2; i++) {
      masters.write();
      Waits.pause(250);
    }
  }

  /** The master meets the failing disk first idle, and then with a writer. */
  private void letItLast() throws IOException {
    long began = System.nanoTime();
    int before = disk.failedCalls();
    Waits.pause(1_500);
    for (int i = 0; i < 8; i++) {
      masters.write();
      Waits.pause(250);
    }
    long rate = (disk.failedCalls() - before) / NANOSECONDS.toSeconds(System.nanoTime() - began);
    if (rate > MOST_FAILED_CALLS_IN_A_SECOND) {
      violations.add("it retries without a pause, " + rate + " calls in a second");
    }
  }

  private Outcome judgeTheMaster() throws IOException {
    LeaderElector master = masters.first();
    // A failure may show only after a write or two, so it must work for a second in a row.
    boolean settles =
        Waits.within(RULE_SECONDS, () -> master.ended().isDone() || works())
            && Waits.within(RULE_SECONDS, () -> master.ended().isDone() || keepsWorking());
    if (settles && !Waits.within(PATIENCE_SECONDS, () -> master.ended().isDone() || votes())) {
      violations.add("it does not vote again: " + standing());
    }
    if (master.ended().isDone()) {
      judgeTheEnd(master.ended().join());
      return Outcome.ENDED;
    }
    if (!settles) {
      addUnderDoubt("it neither works nor ends: " + standing());
      return Outcome.STUCK;
    }
    return Outcome.WORKS;
  }

  private boolean works() {
    return masters.write() && masters.first().health().isInOrder();
  }

  private boolean keepsWorking() {
    for (int i = 0; i < 5; i++) {
      Waits.pause(250);
      if (!works()) {
        return false;
      }
    }
    return true;
  }

  private boolean votes() {
    return masters.first().storageGauges().entrySet().stream()
        .noneMatch(gauge -> gauge.getKey().endsWith("log_recovered") && gauge.getValue() == 0);
  }

  /** Native LevelDB retries a failed table while a commit waits, and tells only its own log. */
  private String withTheEnginesLog(String message) throws IOException {
    if (fault.site().setUp() != SetUp.NATIVE
        || !message.startsWith("the storage has not answered a commit")) {
      return message;
    }
    return Files.readAllLines(disk.levelDb().resolve("LOG")).stream()
        .filter(line -> line.contains("background compaction error"))
        .findFirst()
        .map(line -> message + "; LOG: " + line)
        .orElse(message);
  }

  private void judgeTheEnd(LeaderEnd end) throws IOException {
    String message = withTheEnginesLog(end.explanation());
    List<String> flaws = new ArrayList<>();
    if (!message.contains(disk.directory().toString())) {
      flaws.add("names no file");
    }
    if (!fault.error().isNamedIn(message) && !ERROR_HIDDEN.matcher(message).find()) {
      flaws.add("names no cause");
    }
    if (REPAIR_OF_FILES.matcher(message).find()) {
      flaws.add("advises a repair of sound files");
    }
    // Somebody must give a permission back, but after the other errors a new start is enough.
    if (end.next() == LeaderEnd.Next.REPAIR
        && fault.site().phase().isRunning()
        && fault.error() != Errno.EACCES) {
      flaws.add("says that a new start will not help");
    }
    // A busy machine can cause an election, and a member that learns of it has a working replica.
    boolean deposed =
        fault.site().setUp().masters() > 1 && message.startsWith("another leader has taken over");
    if (!flaws.isEmpty() && !deposed) {
      String flaw = "its end " + String.join(" and ", flaws) + ": " + end.reason() + ", " + message;
      if (LOST_ELECTION.matcher(message).find()) {
        addUnderDoubt(flaw);
      } else {
        violations.add(flaw);
      }
    }
    // A new log needs all its members, so two may rightly wait for the third.
    if (fault.site().setUp().masters() > 1
        && masters.ledger().hasAcknowledged()
        && !Waits.within(PATIENCE_SECONDS, masters::write)) {
      violations.add("the other members do not take over");
    }
  }

  private void judgeTheNextStart() throws InterruptedException {
    masters.startToStandBy();
    LeaderElector master = masters.first();
    if (!Waits.within(PATIENCE_SECONDS, () -> master.ended().isDone() || works())
        || master.ended().isDone()) {
      violations.add("the next start fails: " + standing());
      return;
    }
    try {
      Registry records = master.current(Duration.ofSeconds(PATIENCE_SECONDS));
      violations.addAll(masters.ledger().contradictions(records));
    } catch (UnavailableException e) {
      violations.add("the next start cannot read: " + e);
    }
  }

  private void addUnderDoubt(String violation) {
    violations.add(violation);
    OperatingSystemMXBean machine = ManagementFactory.getOperatingSystemMXBean();
    if (machine.getSystemLoadAverage()
        > MOST_LOAD_PER_PROCESSOR * machine.getAvailableProcessors()) {
      doubtful.add(violation);
    }
  }

  private String standing() {
    return masters.first().health() + ", the last failed write: " + masters.ledger().lastFailure();
  }
}
