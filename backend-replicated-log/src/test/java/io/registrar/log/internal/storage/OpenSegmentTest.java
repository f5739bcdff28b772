package io.registrar.log.internal.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.fixture.disk.AsOnWindows;
import io.registrar.internal.base.disk.Denials;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** Another program has an obsolete segment open, so Windows denies its deletion. */
@Isolated
@ExtendWith(AsOnWindows.class)
class OpenSegmentTest {
  @TempDir private Path home;
  private final CountDownLatch denied = new CountDownLatch(1);
  private volatile boolean open = true;

  @Test
  void theLogGrowsMeanwhileAndTheSegmentGoesOnceItIsFree() throws Exception {
    SegmentRange range = range();
    FutureTask<Boolean> deletion = deniedDeletion(range);

    range.add(Files.createFile(home.resolve("next")).getFileName().toString(), 2);
    open = false;

    assertThat(deletion.get(1, TimeUnit.MINUTES)).isTrue();
    assertThat(new NioDirectory(home).names()).containsExactly(SegmentName.of(2));
  }

  @Test
  void aCloseEndsTheWait() throws Exception {
    SegmentRange range = range();
    FutureTask<Boolean> deletion = deniedDeletion(range);

    range.close();

    assertThat(deletion.get(1, TimeUnit.MINUTES)).isFalse();
  }

  private FutureTask<Boolean> deniedDeletion(SegmentRange range) throws InterruptedException {
    range.keepFrom(2);
    FutureTask<Boolean> deletion = new FutureTask<>(range::deleteOldest);
    new Thread(deletion, "deleter").start();
    assertThat(denied.await(1, TimeUnit.MINUTES)).isTrue();
    return deletion;
  }

  private SegmentRange range() throws IOException {
    Path segment = Files.createFile(home.resolve(SegmentName.of(1)));
    Directory real = new NioDirectory(home);
    Denials.Change<Object> denial =
        () -> {
          denied.countDown();
          throw new FileSystemException(segment.toString(), null, "in use");
        };
    Object scanned =
        Proxy.newProxyInstance(
            Directory.class.getClassLoader(),
            new Class<?>[] {Directory.class},
            (proxy, method, arguments) ->
                open && method.getName().equals("delete")
                    ? Denials.REPORT.during(segment, denial)
                    : method.invoke(real, arguments));
    return new SegmentRange((Directory) scanned, 1);
  }
}
