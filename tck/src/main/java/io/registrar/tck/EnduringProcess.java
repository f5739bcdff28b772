package io.registrar.tck;

import io.registrar.spi.Storage;
import io.registrar.tck.OutcomeRules.Outcome;
import io.registrar.tck.fault.Deadline;
import io.registrar.tck.history.PatientOpen;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;

/**
 * [Internal] Runs an {@link EnduringHolder} in a separate process, because a failing engine may
 * crash its process. Reads one command per line: {@code until-one-fails} (commits until one does,
 * with a time limit), {@code try COUNT} (that many more commits, whatever their outcome), {@code
 * has-room} (checks that the storage stops reporting trouble), {@code close}. Prints {@code told}
 * with each batch's number and outcome, twice if that was unknown; {@code done} after each command;
 * and {@code broken} with the reason on a contract violation. Exits at the end of its input.
 *
 * @hidden
 */
public final class EnduringProcess {
  /** How long an engine may keep writing into preallocated space. */
  private static final Duration LONGEST_RESERVE = Duration.ofSeconds(8);

  private static final Duration CALL = Duration.ofSeconds(10);

  private final PrintStream out = new PrintStream(System.out, true, StandardCharsets.UTF_8);
  private final Storage storage;
  private final EnduringHolder holder;

  private EnduringProcess(Storage storage) {
    this.storage = storage;
    holder =
        new EnduringHolder(
            storage,
            Deadline.scaled(CALL),
            new ReportedOutcomes(),
            (n, outcome) -> out.println("told " + n + " " + outcome));
  }

  /**
   * Holds one registry, which nobody has written.
   *
   * @param arguments a target, as {@link StorageTarget} writes it
   */
  public static void main(String[] arguments) throws Exception {
    EnduringProcess process =
        new EnduringProcess(PatientOpen.of(StorageTarget.fromArguments(List.of(arguments))));
    BufferedReader commands =
        new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
    for (String line = commands.readLine(); line != null; line = commands.readLine()) {
      process.obey(line.split(" "));
    }
    // The parent is gone; remaining threads must not keep this process alive.
    Runtime.getRuntime().halt(0);
  }

  private void obey(String[] command) {
    try {
      switch (command[0]) {
        case "until-one-fails" -> untilOneFails();
        case "try" -> tryMore(Integer.parseInt(command[1]));
        case "has-room" -> holder.mustSeeTheFaultGone("after the disk had room again");
        case "close" -> storage.close();
        default -> throw new IllegalArgumentException("no command: " + command[0]);
      }
      out.println("done");
    } catch (Exception | AssertionError e) {
      out.println("broken " + String.valueOf(e).replace('\n', ' '));
    }
  }

  private void untilOneFails() throws Exception {
    Outcome outcome = Outcome.COMMITTED;
    for (Deadline end = Deadline.after(LONGEST_RESERVE);
        outcome == Outcome.COMMITTED && !end.hasPassed(); ) {
      outcome = holder.commitNext();
    }
  }

  private void tryMore(int count) throws Exception {
    for (int i = 0; i < count; i++) {
      holder.commitNext();
    }
  }
}
