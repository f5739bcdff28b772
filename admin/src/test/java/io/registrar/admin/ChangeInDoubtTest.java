package io.registrar.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.leader.LeaderElector;
import io.registrar.memory.SharedMemory;
import io.registrar.spi.Batch;
import io.registrar.spi.CommitUnknownException;
import io.registrar.spi.Floor;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import io.registrar.spi.StorageSession;
import io.registrar.testing.ForwardingSession;
import io.registrar.testing.ForwardingStorage;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A commit takes effect, and its answer is lost: the operator must not hear "not done". */
@Tag("slow")
class ChangeInDoubtTest {
  private final AtomicBoolean losesAnswer = new AtomicBoolean();
  @TempDir private Path work;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      POST | /migrate               | {"registry":"leveldb"}                    | 200 | may have moved
      POST | /migrate               | {"registry":"leveldb","keepLeading":true} | 200 | may have moved
      PUT  | /record?kind=note&id=a | {"id":"a","text":"b"}                     | 500 | check the outcome
      """)
  void theOutcomeIsReportedAsUnknown(
      String method, String path, String body, int status, String told) throws Exception {
    SharedMemory memory = new SharedMemory();
    var storage = LeaderElector.on("memory", work, () -> losing(memory.open()));
    try (EmbeddedMaster master =
        new EmbeddedMaster(storage, Map.of("allow_repairs", "true")).awaitLeads()) {
      losesAnswer.set(true);

      var answer = master.send(method, path, body);

      assertThat(answer.statusCode()).isEqualTo(status);
      assertThat(answer.body())
          .contains("\"error\"", told)
          .doesNotContain("not moved", "nothing was changed", "\"done\"");
    }
  }

  private Storage losing(Storage real) {
    return new ForwardingStorage(real) {
      @Override
      public StorageSession acquire(String owner, Floor floor, Duration timeout)
          throws StorageException {
        return new ForwardingSession(real.acquire(owner, floor, timeout)) {
          @Override
          public long commit(Batch batch, Duration within) throws StorageException {
            long version = super.commit(batch, within);
            if (losesAnswer.getAndSet(false)) {
              throw new CommitUnknownException("the answer was lost");
            }
            return version;
          }
        };
      }
    };
  }
}
