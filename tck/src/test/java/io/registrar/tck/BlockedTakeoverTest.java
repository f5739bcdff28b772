package io.registrar.tck;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.spi.Floor;
import io.registrar.spi.StorageException;
import io.registrar.spi.StorageSession;
import io.registrar.spi.UnavailableException;
import io.registrar.tck.plain.PlainStorage;
import io.registrar.tck.plain.SharedPlainStorage;
import io.registrar.tck.plain.SharedPlainStorageProvider;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The kit names rule 3.4 for a takeover that waits for a stopped holder. */
@Tag("long")
class BlockedTakeoverTest {
  @Test
  void aLockThatOutlastsItsHoldersPauseBreaksRule34() {
    List<Throwable> failures =
        BrokenStoragesTest.run(
            Locking.class, LocksOutOthers.class, "rule_3_2_aHolderThatWakesAfterATakeoverIsFenced");

    assertThat(failures).hasSize(1);
    assertThat(failures.get(0))
        .hasMessageStartingWith("rule 3.4 is broken")
        .hasMessageNotContaining("clocks");
  }

  /** The kit's class, run by {@link BrokenStoragesTest#run} alone. */
  static class Locking extends StorageTck {
    @Override
    protected StorageTarget target(Path directory) {
      return StorageTarget.of(LocksOutOthers.class, directory);
    }
  }

  /** Refuses to acquire while a child process is stopped, as if that held a row lock. */
  public static final class LocksOutOthers extends SharedPlainStorageProvider {
    @Override
    protected PlainStorage storage() {
      return new SharedPlainStorage() {
        @Override
        public synchronized StorageSession acquire(String owner, Floor floor, Duration timeout)
            throws StorageException {
          if (ProcessHandle.current().children().anyMatch(LocksOutOthers::isStopped)) {
            LockSupport.parkNanos(timeout.toNanos());
            throw new UnavailableException("the head is locked");
          }
          return super.acquire(owner, floor, timeout);
        }
      };
    }

    private static boolean isStopped(ProcessHandle child) {
      try {
        return Files.readString(Path.of("/proc/" + child.pid() + "/stat")).contains(") T ");
      } catch (IOException hasEnded) {
        return false;
      }
    }
  }
}
