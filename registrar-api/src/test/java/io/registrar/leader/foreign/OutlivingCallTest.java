package io.registrar.leader.foreign;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.Registrar;
import io.registrar.leader.LeaderElector;
import io.registrar.leader.foreign.HookedMaster.Site;
import io.registrar.leader.foreign.TrappedMaster.Item;
import io.registrar.memory.SharedMemory;
import io.registrar.record.RecordType;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A call that is stuck since an earlier term stays in the warnings, and harms no later term. */
@Tag("slow")
class OutlivingCallTest {
  @TempDir private Path work;

  @Test
  void theNextTermIsInOrder() throws Exception {
    try (Trials trials = new Trials()) {
      trials.start("operation", () -> outlive(Site.OPERATION, "an operation", true));
      for (boolean atLimit : List.of(true, false)) {
        trials.start("callback " + atLimit, () -> outlive(Site.CALLBACK, "a callback", atLimit));
        trials.start("stamp " + atLimit, () -> outlive(Site.STAMP, "stamp function", atLimit));
      }
      trials.requireAllPass();
    }
  }

  /**
   * @param atLimit whether the term ends at the limit, or before the call counts as blocked
   */
  private void outlive(Site site, String name, boolean atLimit) throws Exception {
    AtomicBoolean sprung = new AtomicBoolean();
    CompletableFuture<Boolean> released = new CompletableFuture<>();
    HookedMaster master =
        new HookedMaster(
            site,
            () -> {
              if (!sprung.getAndSet(true)) {
                released.join();
              }
            });
    RecordType<Item> type = master.type();
    SharedMemory memory = new SharedMemory();
    Duration limit = atLimit ? Duration.ofSeconds(6) : Duration.ofHours(1);
    try (LeaderElector elector =
        master.start(
            work.resolve(site.name() + atLimit),
            memory,
            type,
            it -> it.storeTimeout(Duration.ofSeconds(2)).operationLimit(limit))) {
      try {
        Registrar first = elector.awaitLead(LifeCycle.LONG);
        var unused = master.put(first, type, "blocks");
        if (!atLimit) {
          LifeCycle.until("the block", sprung::get);
          try (var other =
              LeaderElector.on("memory", work.resolve("other" + site), memory::open).start()) {
            LifeCycle.until("a standby", () -> other.health().isInOrder());
            elector.handOver();
            other.awaitLead(LifeCycle.LONG);
            LifeCycle.until("a candidate again", () -> elector.health().isInOrder());
          }
        }
        LifeCycle.until(
            "the next term", () -> elector.registrar().filter(it -> it != first).isPresent());
        master.put(elector.awaitLead(LifeCycle.LONG), type, "passes").get(1, TimeUnit.MINUTES);
        LifeCycle.until(
            "the warning", () -> elector.warnings().stream().anyMatch(it -> it.contains(name)));
        LifeCycle.until("in order", () -> elector.health().isInOrder());
        for (int look = 0; look < 30; look++) { // a verdict may take a second to show
          assertThat(elector.health().isInOrder()).as("%s", elector.health()).isTrue();
          assertThat(elector.warnings()).anyMatch(it -> it.contains(name));
          Thread.sleep(100);
        }
      } finally {
        released.complete(true);
      }
      LifeCycle.until(
          "no warning", () -> elector.warnings().stream().noneMatch(it -> it.contains(name)));
    }
  }
}
