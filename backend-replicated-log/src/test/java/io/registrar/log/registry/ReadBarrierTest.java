package io.registrar.log.registry;

import static io.registrar.log.registry.TestEnsemble.CALL;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.registrar.log.internal.port.CallResult;
import io.registrar.log.internal.port.CallResult.Code;
import io.registrar.log.internal.port.ClientRequest;
import io.registrar.log.internal.port.LogMember;
import io.registrar.log.internal.port.PendingCall;
import io.registrar.log.internal.port.StateMachine;
import io.registrar.log.node.LogOptions;
import io.registrar.log.node.Pace;
import io.registrar.log.paxos.Bytes;
import io.registrar.spi.Batch;
import io.registrar.spi.ChangeEvent;
import io.registrar.spi.ChangeFeed;
import io.registrar.spi.Header;
import io.registrar.spi.RecordKey;
import io.registrar.spi.Snapshot;
import io.registrar.spi.StorageException;
import io.registrar.spi.StorageSession;
import io.registrar.spi.UnavailableException;
import io.registrar.spi.support.Deadline;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A member that lags learns of a commit only while it waits for a majority's answer to a read. */
class ReadBarrierTest {
  private static final Batch BATCH =
      Batch.of(Header.EMPTY).put(new RecordKey("test", "a"), new byte[1]).build();

  private static final Bytes PAYLOAD = PayloadCodec.encode(EntryPayload.of(BATCH));

  @TempDir private static Path root;
  private static LogStorage real;

  private final RegistryStateMachine lagging = new RegistryStateMachine();
  private final Queue<Code> answers = new ArrayDeque<>();
  private long missedEpoch = 1;

  private final LogMember log =
      (LogMember)
          Proxy.newProxyInstance(
              LogMember.class.getClassLoader(),
              new Class<?>[] {LogMember.class},
              (self, method, arguments) ->
                  switch (method.getName()) {
                    case "readBarrier" -> new Barrier();
                    case "holdEntries" -> new ListedEntries(Map.of(2L, PAYLOAD));
                    case "close" -> null;
                    default -> method.invoke(real.log(), arguments);
                  });

  private final FirstLeadGuard firstLead =
      new FirstLeadGuard(LogOptions.alone(root), real.spelling(), log, lagging);

  private final class Barrier implements PendingCall {
    @Override
    public CallResult await(long nanos) {
      Code code = answers.isEmpty() ? Code.DONE : answers.remove();
      if (code == Code.DONE) {
        lagging.apply(new StateMachine.EpochBegun(missedEpoch));
        lagging.apply(new StateMachine.Appended(2, missedEpoch, 1, PAYLOAD));
      }
      return new CallResult(code, 0);
    }

    @Override
    public void cancel() {}
  }

  @BeforeAll
  static void open() throws Exception {
    real = new TestEnsemble(root, Pace.DEFAULT).open(1, 1);
    EnsembleTest.awaitVote(real);
  }

  @AfterAll
  static void close() {
    real.close();
  }

  @ParameterizedTest
  @CsvSource({"read, DONE", "read, BUSY", "client, DONE", "client, BUSY", "feed, DONE"})
  void aReadHasWhatItsMemberLearnedMeanwhile(String reader, Code firstAnswer) throws Exception {
    answers.add(firstAnswer);
    try (LogStorage storage = storage()) {
      switch (reader) {
        case "read" -> {
          try (Snapshot snapshot = storage.read(CALL)) {
            assertThat(snapshot.version()).isOne();
          }
        }
        case "client" -> {
          RegistryClientHandler handler = new RegistryClientHandler();
          handler.open(storage);
          List<Bytes> parts = new ArrayList<>();
          handler.handle(new ClientRequest.ReadState(), parts::add);
          assertThat(ResponseCodec.readHead(parts.get(0)).version()).isOne();
        }
        default -> {
          try (ChangeFeed feed = storage.changes(1)) {
            assertThat(feed.next(Duration.ofMillis(1))).isEqualTo(new ChangeEvent.Quiet());
          }
        }
      }
    }
  }

  /** A master begins the next epoch, while a restore skips some. */
  @ParameterizedTest
  @CsvSource({"1, false", "5, true"})
  void whetherALogWasLedIsJudgedByAllOfIt(long epoch, boolean neverLed) throws Exception {
    missedEpoch = epoch;
    assertThat(firstLead.isPending(Deadline.after(CALL))).isEqualTo(neverLed);
  }

  @Test
  void aLogThatCannotBeReadIsNotJudged() {
    answers.add(Code.WITHDRAWN);
    assertThatThrownBy(() -> firstLead.isPending(Deadline.after(CALL)))
        .isInstanceOf(UnavailableException.class);
  }

  /** A deposed leader's own copy may not show its successor yet, and its reads still succeed. */
  @Test
  void theLogConfirmsOnlyItsLatestEpoch() throws Exception {
    try (StorageSession deposed = EnsembleTest.lead(real);
        StorageSession next = EnsembleTest.lead(real)) {
      assertThat(real.log().confirm(deposed.epoch()).await(CALL.toNanos()).code())
          .isEqualTo(Code.FENCED);
      assertThat(real.log().confirm(next.epoch()).await(CALL.toNanos()).isDone()).isTrue();
    }
  }

  private LogStorage storage() throws StorageException {
    return new LogStorage(
        log,
        firstLead,
        lagging,
        real.capabilities(),
        (LogElection) real.election(),
        null,
        null,
        real.spelling(),
        "the log");
  }
}
