package io.registrar.log.registry;

import static io.registrar.log.registry.TestEnsemble.CALL;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.registrar.log.internal.port.CallResult;
import io.registrar.log.internal.port.CallResult.Code;
import io.registrar.log.internal.port.LogMember;
import io.registrar.log.internal.port.PendingCall;
import io.registrar.log.node.LogOptions;
import io.registrar.log.node.Pace;
import io.registrar.log.replica.ReplicaEndedException;
import io.registrar.spi.Batch;
import io.registrar.spi.ChangeFeed;
import io.registrar.spi.CommitUnknownException;
import io.registrar.spi.Floor;
import io.registrar.spi.Header;
import io.registrar.spi.RecordKey;
import io.registrar.spi.StorageException;
import io.registrar.spi.StorageSession;
import io.registrar.spi.UnavailableException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a storage makes of each answer of its log, while its own copy looks current. */
class LogAnswersTest {
  private static final Duration BRIEFLY = Duration.ofMillis(20);
  private static final Batch BATCH =
      Batch.of(Header.EMPTY).put(new RecordKey("test", "a"), new byte[1]).build();

  @TempDir private static Path root;
  private static LogStorage real;
  private static LogStorage storage;
  private static PendingCall answer;

  /** Without a code, the replica ends while the request is in flight. */
  private record Answer(Code code) implements PendingCall {
    @Override
    public CallResult await(long nanos) throws ReplicaEndedException {
      if (code == null) {
        throw new ReplicaEndedException("the disk has failed", null);
      }
      return new CallResult(code, 0);
    }

    @Override
    public void cancel() {}
  }

  @BeforeAll
  static void open() throws StorageException {
    real = new TestEnsemble(root, Pace.DEFAULT).open(1, 1);
    LogMember log =
        (LogMember)
            Proxy.newProxyInstance(
                LogMember.class.getClassLoader(),
                new Class<?>[] {LogMember.class},
                (self, method, arguments) ->
                    switch (method.getName()) {
                      case "append" -> answer.await(0);
                      case "confirm", "readBarrier" -> answer;
                      default -> method.invoke(real.log(), arguments);
                    });
    FirstLeadGuard firstLead =
        new FirstLeadGuard(
            LogOptions.alone(root), real.spelling(), real.log(), real.stateMachine());
    storage =
        new LogStorage(
            log,
            firstLead,
            real.stateMachine(),
            real.capabilities(),
            (LogElection) real.election(),
            null,
            null,
            real.spelling(),
            "the log");
  }

  @AfterAll
  static void close() {
    storage.close();
    real.close();
  }

  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
      # answer,      commit,        confirm
      ,              CommitUnknown, Unavailable
      UNKNOWN,       CommitUnknown, Unavailable
      FENCED,        Fenced,        Fenced
      STALE_VERSION, Damaged,       Damaged
      NO_EFFECT,     Damaged,       Damaged
      BUSY,          Unavailable,   Unavailable
      TOO_LARGE,     Unavailable,   Unavailable
      NOT_A_VOTER,   Unavailable,   Unavailable
      WITHDRAWN,     Unavailable,   Unavailable
      NOT_READY,     Unavailable,   Unavailable
      STOPPED,       Unavailable,   Unavailable
      """)
  void nothingButDoneIsASuccess(Code code, String commit, String confirm) throws Exception {
    answer = new Answer(code);
    try (StorageSession session = storage.acquire("test", Floor.NONE, CALL)) {
      assertFails(() -> session.commit(BATCH, CALL), commit);
    }
    try (StorageSession session = storage.acquire("test", Floor.NONE, CALL)) {
      assertFails(() -> session.confirm(CALL), confirm);
    }
    assertFails(() -> storage.read(BRIEFLY), "Unavailable");
    assertFails(() -> storage.scanCurrent(BRIEFLY), "Unavailable");
    try (ChangeFeed feed = storage.changes(0)) {
      assertFails(() -> feed.next(BRIEFLY), "Unavailable");
      assertFails(() -> feed.next(BRIEFLY), "Unavailable");
    }
  }

  @Test
  void aCommitThatIsChosenButNotAppliedInTimeIsUnknown(@TempDir Path own) throws Exception {
    try (LogStorage member = new TestEnsemble(own, Pace.DEFAULT).open(1, 1);
        StorageSession session = member.acquire("test", Floor.NONE, CALL)) {
      // On a busy machine, the commit can be withdrawn before the replica has seen it.
      Throwable told;
      Duration timeout = BRIEFLY;
      synchronized (member.stateMachine()) { // which applies nothing meanwhile
        do {
          Duration within = timeout;
          told = catchThrowable(() -> session.commit(BATCH, within));
          timeout = timeout.multipliedBy(2);
        } while (told instanceof UnavailableException && timeout.toSeconds() < 20);
      }
      assertThat(told).isInstanceOf(CommitUnknownException.class);
    }
  }

  @Test
  void aCopyThatStoppedAtAnUnreadableEntryAnswersNothing(@TempDir Path own) throws Exception {
    try (LogStorage member = new TestEnsemble(own, Pace.DEFAULT).open(1, 1);
        StorageSession session = member.acquire("test", Floor.NONE, CALL)) {
      member.stateMachine().unreadable(new IllegalArgumentException("of a later release"));
      assertFails(() -> member.read(CALL), "Damaged");
      assertFails(() -> session.confirm(CALL), "Damaged");
      assertFails(() -> member.acquire("next", Floor.NONE, CALL), "Damaged");
    }
  }

  private static void assertFails(ThrowingCallable call, String kind) {
    assertThatThrownBy(call)
        .extracting(it -> it.getClass().getSimpleName())
        .isEqualTo(kind + "Exception");
  }
}
