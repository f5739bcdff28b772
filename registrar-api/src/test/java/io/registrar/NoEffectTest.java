package io.registrar;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.record.AuditEntry;
import io.registrar.record.MasterInfo;
import io.registrar.record.RecordType;
import io.registrar.record.Registry;
import io.registrar.spi.ClosedException;
import io.registrar.spi.CommitUnknownException;
import io.registrar.spi.DamagedException;
import io.registrar.spi.FencedException;
import io.registrar.spi.IncompatibleException;
import io.registrar.spi.LimitExceededException;
import io.registrar.spi.Limits;
import io.registrar.spi.StorageException;
import io.registrar.spi.UnavailableException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Every way in which an operation can end, in one batch, against every way in which its commit can.
 * Each operation leaves a record and a line of history first, so that any trace of it shows.
 */
class NoEffectTest {
  private static final RecordType<Trace> TRACES = RecordType.json("trace", Trace.class, Trace::id);
  private static final RegistrarOptions OPTIONS =
      RegistrarOptions.leading(new MasterInfo("m", "h", "", "")).build();

  /** The commit of so many runs on another thread, while the next batch is decided. */
  private static final int LARGE = 256;

  private final ScriptedStorage storage = new ScriptedStorage();
  private final Map<String, CompletableFuture<Outcome<String>>> outcomes = new LinkedHashMap<>();

  record Trace(String id, String padding) {}

  enum Ending {
    RETURNS,
    REFUSES,
    THROWS,
    RETURNS_NULL,
    WRITES_A_LARGE_VALUE,
    NOTES_A_MALFORMED_TEXT,
    NOTES_NULL
  }

  /** What the storage does with the commit, and what callers hear; null for their own outcome. */
  enum Commit {
    SUCCEEDS(null, null),
    TOO_LARGE(new LimitExceededException("maxBatchBytes", 1, 2, null), null),
    UNAVAILABLE(new UnavailableException("away"), UnreachableException.class),
    FENCED(new FencedException("deposed"), RegistrarEndedException.class),
    DAMAGED(new DamagedException("damaged"), RegistrarEndedException.class),
    INCOMPATIBLE(new IncompatibleException("foreign"), RegistrarEndedException.class),
    CLOSED(new ClosedException("closed"), RegistrarEndedException.class),
    UNKNOWN(new CommitUnknownException("lost"), OutcomeUnknownException.class),
    BUG(new IllegalStateException("a bug"), OutcomeUnknownException.class);

    private final Exception thrown;
    private final Class<?> told;

    Commit(Exception thrown, Class<?> told) {
      this.thrown = thrown;
      this.told = told;
    }

    boolean takesEffect() {
      return thrown == null || told == OutcomeUnknownException.class;
    }
  }

  static Stream<Arguments> commits() {
    return Stream.of(Commit.values())
        .flatMap(commit -> Stream.of(Arguments.of(commit, 0), Arguments.of(commit, LARGE)));
  }

  @ParameterizedTest
  @MethodSource("commits")
  void onlyWhatWasAppliedOrIsUnknownLeavesATrace(Commit commit, int readers) throws Exception {
    storage.limits(Limits.LEAST);
    List<String> acknowledged = new ArrayList<>();
    List<String> stored = new ArrayList<>();
    try (Registrar registrar = Registrar.recover(storage, OPTIONS)) {
      List<CompletableFuture<Outcome<Integer>>> counts =
          submitAsOneBatch(registrar, commit, readers);

      for (String id : outcomes.keySet()) {
        Object end = endOf(outcomes.get(id));
        if (commit.told != null) {
          // Even a refusal may rest on what an earlier operation of the batch wrote.
          assertThat(end).as(id).isInstanceOf(commit.told);
        }
        assertThat(end instanceof Outcome.Applied)
            .as(id)
            .isEqualTo(returns(id) && commit.told == null);
        if (end instanceof Outcome.Applied) {
          acknowledged.add(id);
        }
        if (returns(id) && (commit.told == null || commit.takesEffect())) {
          stored.add(id);
        }
      }
      for (CompletableFuture<Outcome<Integer>> count : counts) {
        assertThat(endOf(count)).isInstanceOf(commit.told == null ? Outcome.class : commit.told);
      }

      // A later commit must not take along what failed.
      boolean goesOn = endOf(submit(registrar, "later", Ending.RETURNS)) instanceof Outcome.Applied;
      assertThat(goesOn).isEqualTo(commit.told == null || commit == Commit.UNAVAILABLE);
      if (goesOn) {
        acknowledged.add("later");
        stored.add("later");
      }
      assertTraces(registrar.registry(), acknowledged);
    }
    try (Registrar successor = Registrar.recover(storage.inner, OPTIONS)) {
      assertTraces(successor.registry(), stored);
    }
  }

  @Test
  void anErrorBeforeTheCommitIsSentLeavesNoDoubt() throws Exception {
    try (Registrar registrar = Registrar.recover(storage, OPTIONS)) {
      ScriptedStorage.Gate before = storage.thenWait();
      submit(registrar, "earlier", Ending.RETURNS);
      before.reached.await();
      var beside = submit(registrar, "beside", Ending.RETURNS);
      registrar.apply(
          edit -> {
            throw new StackOverflowError();
          });
      before.open.countDown();

      assertThat(endOf(beside)).isInstanceOf(RegistrarEndedException.class);
    }
    try (Registrar successor = Registrar.recover(storage.inner, OPTIONS)) {
      assertTraces(successor.registry(), List.of("earlier"));
    }
  }

  private List<CompletableFuture<Outcome<Integer>>> submitAsOneBatch(
      Registrar registrar, Commit commit, int readers) throws InterruptedException {
    ScriptedStorage.Gate before = storage.thenWait();
    storage.then(
        (session, batch, timeout) -> {
          long version = commit.takesEffect() ? session.commit(batch, timeout) : 0;
          if (commit.thrown instanceof StorageException failure) {
            throw failure;
          } else if (commit.thrown instanceof RuntimeException bug) {
            throw bug;
          }
          return version;
        });
    registrar.apply(RegistryEdit::fencingToken);
    before.reached.await();
    for (Ending ending : Ending.values()) {
      outcomes.put(ending.name(), submit(registrar, ending.name(), ending));
    }
    outcomes.put("RETURNS too", submit(registrar, "RETURNS too", Ending.RETURNS));
    List<CompletableFuture<Outcome<Integer>>> counts = new ArrayList<>();
    while (outcomes.size() + counts.size() < readers) {
      counts.add(registrar.apply(edit -> edit.get(TRACES, "RETURNS").isPresent() ? 1 : 0));
    }
    before.open.countDown();
    return counts;
  }

  private static boolean returns(String id) {
    return id.equals("RETURNS") || id.equals("RETURNS too");
  }

  private static CompletableFuture<Outcome<String>> submit(
      Registrar registrar, String id, Ending ending) {
    return registrar.apply(
        edit -> {
          int padding = ending == Ending.WRITES_A_LARGE_VALUE ? Limits.LEAST.maxValueBytes() : 0;
          edit.put(TRACES, new Trace(id, "x".repeat(padding)));
          edit.audit("traced", TRACES, id, ending == Ending.NOTES_A_MALFORMED_TEXT ? "\ud800" : "");
          if (ending == Ending.NOTES_NULL) {
            edit.audit("traced", TRACES, id, null);
          }
          return switch (ending) {
            case REFUSES -> throw new Refusal(Refusal.Cause.CONFLICT, "no");
            case THROWS -> throw new IllegalStateException("a bug of the operation");
            case RETURNS_NULL -> null;
            default -> id;
          };
        });
  }

  private static Object endOf(CompletableFuture<?> outcome) throws Exception {
    return outcome
        .handle((value, thrown) -> thrown == null ? value : thrown)
        .get(1, TimeUnit.MINUTES);
  }

  private static void assertTraces(Registry registry, List<String> ids) {
    assertThat(registry.all(TRACES).map(Trace::id)).containsExactlyInAnyOrderElementsOf(ids);
    assertThat(AuditEntry.history(registry))
        .filteredOn(entry -> entry.action().equals("traced"))
        .flatExtracting(AuditEntry::subjects)
        .containsExactlyInAnyOrderElementsOf(ids);
    assertThat(AuditEntry.history(registry))
        .as("no number is used up")
        .allMatch(entry -> entry.sequence() <= registry.count(AuditEntry.TYPE));
  }
}
