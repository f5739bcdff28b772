package io.registrar.cluster.calls;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.registrar.Operation;
import io.registrar.OutcomeUnknownException;
import io.registrar.Refusal;
import io.registrar.RegistrarException;
import io.registrar.RegistryEdit;
import io.registrar.UnreachableException;
import io.registrar.admin.AdminServer;
import io.registrar.leader.ElectorBuilder;
import io.registrar.leader.LeaderElector;
import io.registrar.leader.NamedOperation;
import io.registrar.leader.RegistrarFlags;
import io.registrar.record.Migration;
import io.registrar.record.RecordType;
import io.registrar.record.Registry;
import io.registrar.spi.OptionSpelling;
import java.io.PrintStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Scanner;

/**
 * An instance whose callers each raise a count of their own, and print how each call has ended. Its
 * arguments are its {@link Version}, a name for this process, and Registrar's flags.
 */
public final class CallingService {
  static final int CALLERS = 64;

  /** In the new version, the first caller uses the new name, and the second the new field. */
  static final int CALLERS_OF_NEW_CODE = 2;

  /** Longer than any fault of the test, so that no call may end as unknown. */
  private static final Duration TIMEOUT = Duration.ofSeconds(90);

  private static final String TOTAL = "total";
  private static final PrintStream REPORTS = System.out;

  /** The new one has a migration, another field in the input, and another operation. */
  enum Version {
    OLD,
    NEW
  }

  record OldCount(String caller, long count) {}

  record NewCount(String id, long calls) {}

  record OldInput(String caller, boolean choosy) {}

  record NewInput(String caller, boolean choosy, Optional<String> note) {}

  private static final RecordType<OldCount> OLD_COUNT =
      RecordType.json("count", OldCount.class, OldCount::caller);
  private static final RecordType<NewCount> NEW_COUNT =
      RecordType.json("count", NewCount.class, NewCount::id);

  private final NamedOperation<OldInput, Long> oldAdd =
      NamedOperation.of("add", OldInput.class, Long.class, it -> add(it.caller, it.choosy));
  private final NamedOperation<NewInput, Long> newAdd =
      NamedOperation.of("add", NewInput.class, Long.class, it -> add(it.caller, it.choosy));
  private final NamedOperation<String, Long> newName =
      NamedOperation.of("raise", String.class, Long.class, caller -> add(caller, false));

  private final Version version;
  private final LeaderElector elector;
  private final List<Thread> callers = new ArrayList<>();
  private volatile boolean calling = true;

  private CallingService(Version version, ElectorBuilder builder) {
    this.version = version;
    Migration renaming =
        Migration.of(1, "other names")
            .convert(OLD_COUNT, NEW_COUNT, it -> new NewCount(it.caller, it.count));
    elector =
        version == Version.OLD
            ? builder.types(OLD_COUNT).operations(oldAdd).start()
            : builder.types(NEW_COUNT).migrations(renaming).operations(newAdd, newName).start();
  }

  public static void main(String[] given) throws Exception {
    System.setOut(System.err); // the logging must not mix with the reports
    RegistrarFlags flags = RegistrarFlags.parse(Arrays.copyOfRange(given, 2, given.length));
    CallingService service = new CallingService(Version.valueOf(given[0]), flags.elector());
    AdminServer.start(service.elector, flags.admin(), OptionSpelling.ADMIN_FLAGS);
    for (int i = 0; i < CALLERS; i++) {
      int number = i;
      service.callers.add(new Thread(() -> service.keepCalling(given[1] + "/" + number, number)));
    }
    service.callers.forEach(Thread::start);
    try {
      for (Scanner in = new Scanner(System.in, UTF_8); in.hasNext(); ) {
        REPORTS.println("answer " + service.obey(in.next()));
      }
    } finally {
      Runtime.getRuntime().halt(0); // the test is gone
    }
  }

  private static boolean needsNewLeader(int number) {
    return number < CALLERS_OF_NEW_CODE;
  }

  private Object obey(String command) throws Exception {
    switch (command) {
      case "leads" -> {
        return elector.registrar().isPresent();
      }
      case "receipts" -> {
        return elector.current(TIMEOUT).records().count("registrar-receipt");
      }
      case "rest" -> {
        calling = false;
        for (Thread caller : callers) {
          caller.join();
        }
      }
      case "counts" -> {
        Registry records = elector.current(TIMEOUT);
        records
            .all(NEW_COUNT)
            .filter(it -> !it.id.equals(TOTAL))
            .forEach(it -> REPORTS.println("stored " + it.id + " " + it.calls));
      }
      case "close" -> elector.close();
      default -> throw new IllegalArgumentException(command);
    }
    return "done";
  }

  private void keepCalling(String caller, int number) {
    while (calling) {
      try {
        REPORTS.println("acknowledged " + caller + " " + call(caller, number));
      } catch (Refusal refusal) {
        REPORTS.println("refused " + caller + " " + refusal.cause());
      } catch (OutcomeUnknownException e) {
        REPORTS.println("unknown " + caller + " " + e);
      } catch (RegistrarException | InterruptedException | RuntimeException e) {
        boolean tooEarly =
            e instanceof UnreachableException && version == Version.NEW && needsNewLeader(number);
        REPORTS.println((tooEarly ? "declined " : "failed ") + caller + " " + e);
      }
    }
  }

  private long call(String caller, int number)
      throws Refusal, RegistrarException, InterruptedException {
    boolean choosy = number % 2 == 0;
    if (version == Version.OLD) {
      return elector.applyAndWait(oldAdd, new OldInput(caller, choosy), TIMEOUT).result();
    } else if (number == 0) {
      return elector.applyAndWait(newName, caller, TIMEOUT).result();
    }
    Optional<String> note = needsNewLeader(number) ? Optional.of("new") : Optional.empty();
    return elector.applyAndWait(newAdd, new NewInput(caller, choosy, note), TIMEOUT).result();
  }

  /** The state that refuses soon passes, so a late copy of a refused call would take effect. */
  private Operation<Long> add(String caller, boolean choosy) {
    return edit -> {
      if (raise(edit, TOTAL) % 8 == 0 && choosy) {
        throw new Refusal(Refusal.Cause.CONFLICT, "it is another caller's turn");
      }
      return raise(edit, caller);
    };
  }

  private long raise(RegistryEdit edit, String id) throws Refusal {
    if (version == Version.OLD) {
      long next = edit.get(OLD_COUNT, id).map(OldCount::count).orElse(0L) + 1;
      edit.put(OLD_COUNT, new OldCount(id, next));
      return next;
    }
    long next = edit.get(NEW_COUNT, id).map(NewCount::calls).orElse(0L) + 1;
    edit.put(NEW_COUNT, new NewCount(id, next));
    return next;
  }
}
