package io.registrar.leader.foreign;

import static io.registrar.leader.foreign.LifeCycle.LONG;
import static io.registrar.leader.foreign.LifeCycle.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.CapturedLog;
import io.registrar.Registrar;
import io.registrar.Witness;
import io.registrar.fixture.disk.AsOnWindows;
import io.registrar.fixture.disk.WatchedDisk;
import io.registrar.internal.base.disk.Denials;
import io.registrar.leader.LeaderElector;
import io.registrar.memory.SharedMemory;
import io.registrar.spi.Capability;
import io.registrar.testing.ForwardingStorage;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** Another program has a sole master's witness open, so Windows denies its replacement. */
@Isolated
@ExtendWith(AsOnWindows.class)
class OpenWitnessTest {
  private final SharedMemory memory = new SharedMemory();
  private final AtomicInteger denials = new AtomicInteger();
  private volatile boolean open;
  @TempDir private Path work;

  @Test
  void itLeadsOnceTheWitnessIsFree() throws Exception {
    open = true;
    try (LeaderElector elector = master()) {
      until("a second attempt", () -> denials.get() > 1);
      open = false;

      elector.awaitLead(LONG);
    }
  }

  @Test
  void aLeaderAndItsCloseDoNotWait() throws Exception {
    try (CapturedLog waits = new CapturedLog(Denials.class.getName())) {
      try (LeaderElector elector = master()) {
        Registrar registrar = elector.awaitLead(LONG);
        open = true;
        registrar.applyAndWait(edit -> edit.fencingToken()).result();
        until("a denial", () -> denials.get() > 0);
      }
      assertThat(waits.lines()).isEmpty();
    }
  }

  @Test
  @Tag("slow")
  void aLastingDenialNamesTheCauseAndEndsNoMasterThatHasLed() throws Exception {
    try (LeaderElector elector = master()) {
      Registrar first = elector.awaitLead(LONG);
      open = true;
      first.close();
      until("the reason", () -> elector.health().explanation().contains("virus scanner"));
      assertThat(elector.health().explanation()).doesNotContain("make room");
      open = false;

      until("the next term", () -> elector.registrar().filter(it -> it != first).isPresent());
    }
  }

  private LeaderElector master() throws IOException {
    WatchedDisk disk = new WatchedDisk(work);
    disk.inject(
        step -> {
          if (open && step.equals("rename to " + Witness.FILE_NAME)) {
            denials.incrementAndGet();
            throw new AccessDeniedException(work.resolve(Witness.FILE_NAME + ".new").toString());
          }
        });
    return LeaderElector.on(
            "own",
            disk.root(),
            () ->
                new ForwardingStorage(memory.open()) {
                  @Override
                  public Set<Capability> capabilities() {
                    return Set.of(Capability.DURABLE);
                  }
                })
        .start();
  }
}
