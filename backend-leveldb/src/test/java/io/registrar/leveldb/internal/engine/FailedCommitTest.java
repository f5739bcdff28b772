package io.registrar.leveldb.internal.engine;

import static io.registrar.leveldb.TestStores.SOON;
import static io.registrar.leveldb.TestStores.put;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.registrar.leveldb.TakenLockTest;
import io.registrar.leveldb.TestStores;
import io.registrar.spi.ClosedException;
import io.registrar.spi.CommitUnknownException;
import io.registrar.spi.OptionSpelling;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageSession;
import io.registrar.spi.UnavailableException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.iq80.leveldb.DB;
import org.iq80.leveldb.DBException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** What a caller is told of a commit that goes wrong after, or before, the engine's write. */
class FailedCommitTest {
  @TempDir private Path work;
  private volatile Runnable afterWrite = () -> {};

  static Runnable[] failures() {
    return new Runnable[] {
      () -> {
        throw new DBException("IO error: the sync has failed");
      },
      () -> {
        throw new IllegalStateException("a fault of the engine");
      },
      () -> {
        throw new InternalError("the mark's page is gone");
      }
    };
  }

  @ParameterizedTest
  @MethodSource("failures")
  void aWriteThatFailsAfterItsEffectIsUnknownAndTheStoreOpensWithIt(Runnable failure)
      throws Exception {
    try (Storage storage = open();
        StorageSession session = TestStores.acquire(storage)) {
      afterWrite = failure;
      assertThatThrownBy(() -> session.commit(put("a", "1"), SOON))
          .isInstanceOf(CommitUnknownException.class);
      afterWrite = () -> {};
      // Its head in memory is a version behind, so it would use that version twice.
      assertThatThrownBy(() -> TestStores.acquire(storage)).isInstanceOf(ClosedException.class);
    }
    assertThat(TestStores.contents(work)).isEqualTo(Map.of("a", "1"));
  }

  @Test
  void aWriteDuringWhichTheLockIsTakenIsNotAcknowledged() throws Exception {
    try (Storage storage = open();
        StorageSession session = TestStores.acquire(storage)) {
      afterWrite =
          () -> assertThatCode(() -> TakenLockTest.takeLock(work)).doesNotThrowAnyException();
      assertThatThrownBy(() -> session.commit(put("a", "1"), SOON))
          .isInstanceOf(CommitUnknownException.class)
          .hasMessageContaining("another owner");
    }
  }

  @Test
  void aCommitThatWaitsInVainForAnotherWritesNothing() throws Exception {
    var writing = new CompletableFuture<Boolean>();
    var resumed = new CompletableFuture<Boolean>();
    try (Storage storage = open();
        StorageSession session = TestStores.acquire(storage)) {
      afterWrite =
          () -> {
            if (writing.complete(true)) {
              resumed.join();
            }
          };
      FutureTask<Long> first = new FutureTask<>(() -> session.commit(put("a", "1"), SOON));
      new Thread(first, "first").start();
      try {
        writing.get(1, TimeUnit.MINUTES);
        assertThatThrownBy(() -> session.commit(put("b", "1"), Duration.ofMillis(1)))
            .isInstanceOf(UnavailableException.class);
      } finally {
        resumed.complete(true);
      }
      long version = first.get(1, TimeUnit.MINUTES);
      assertThat(session.commit(put("c", "1"), SOON)).isEqualTo(version + 1);
    }
    assertThat(TestStores.contents(work)).containsOnlyKeys("a", "c");
  }

  private Storage open() throws Exception {
    Engines.Engine engine = Engines.choose(EngineChoice.NATIVE, OptionSpelling.FLAGS);
    return TestStores.open(
        work,
        directory -> {
          DB database = engine.open(directory);
          return (DB)
              Proxy.newProxyInstance(
                  DB.class.getClassLoader(),
                  new Class<?>[] {DB.class},
                  (self, method, arguments) -> {
                    Object result = method.invoke(database, arguments);
                    if (method.getName().equals("write")) {
                      afterWrite.run();
                    }
                    return result;
                  });
        });
  }
}
