package io.registrar.leader;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.registrar.Progress;
import io.registrar.Registrar;
import io.registrar.RegistrarOptions;
import io.registrar.RegistryMove;
import io.registrar.memory.SharedMemory;
import io.registrar.record.MasterInfo;
import io.registrar.record.RecordType;
import io.registrar.spi.Capability;
import io.registrar.spi.HeadLookup;
import io.registrar.spi.Snapshot;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import io.registrar.spi.UnavailableException;
import io.registrar.testing.ForwardingStorage;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CurrentReadTest {
  private static final Duration LONG = Duration.ofSeconds(30);

  record Flag(String name, int value) {
    static final RecordType<Flag> TYPE = RecordType.json("flag", Flag.class, Flag::name);
  }

  @TempDir Path work;
  private final SharedMemory memory = new SharedMemory();
  private volatile boolean cutOff;

  private LeaderElector start(StorageSource source, String address) {
    return LeaderElector.on("memory", work, source).types(Flag.TYPE).address(address).start();
  }

  private Storage open(boolean feeds) throws StorageException {
    return new ForwardingStorage(memory.open()) {
      @Override
      public Set<Capability> capabilities() {
        return feeds ? super.capabilities() : Set.of(Capability.ELECTION);
      }

      @Override
      public Snapshot read(Duration timeout) throws StorageException {
        if (cutOff) {
          throw new UnavailableException("the network is down");
        }
        return super.read(timeout);
      }
    };
  }

  private static void set(Registrar registrar, int value) throws Exception {
    registrar
        .applyAndWait(
            edit -> {
              edit.put(Flag.TYPE, new Flag("f", value));
              return true;
            })
        .result();
  }

  private static int read(LeaderElector elector) throws Exception {
    return elector.current(LONG).get(Flag.TYPE, "f").orElseThrow().value();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aStandbyReadsEachWriteAtOnceOrFailsInTime(boolean feeds) throws Exception {
    try (var leader = start(memory::open, "a")) {
      Registrar registrar = leader.awaitLead(LONG);
      try (var standby = start(() -> open(feeds), "b")) {
        for (int i = 0; i < 300; i++) {
          set(registrar, i);
          assertThat(read(standby)).isEqualTo(i);
        }
        cutOff = true;
        assertThatThrownBy(() -> standby.current(Duration.ofMillis(200)))
            .isInstanceOf(UnavailableException.class)
            .hasMessageContaining("the network is down");
      }
    }
  }

  @Test
  void aDeposedLeaderThatHasNotNoticedReadsWhatItsSuccessorWrote() throws Exception {
    try (var deposed = start(memory::open, "a")) {
      set(deposed.awaitLead(LONG), 1);
      var options = RegistrarOptions.leading(new MasterInfo("next", "", "", "")).build();
      try (Storage storage = memory.open();
          Registrar next = Registrar.recover(storage, options)) {
        set(next, 2);
        assertThat(read(deposed)).isEqualTo(2);
      }
    }
  }

  @Test
  void aStandbyDoesNotReadARegistryThatHasLeft() throws Exception {
    try (var leader = start(memory::open, "a")) {
      set(leader.awaitLead(LONG), 1);
      try (var standby = start(memory::open, "b")) {
        assertThat(read(standby)).isEqualTo(1);
        leader.move(new SharedMemory()::open, new RegistryMove.Place("other", ""), Progress.NONE);
        assertThatThrownBy(() -> standby.current(Duration.ofMillis(300)))
            .isInstanceOf(UnavailableException.class);
        assertThat(read(leader)).isEqualTo(1);
      }
    }
  }

  @Test
  void aMasterThatHasEndedSaysWhyAtOnce() {
    StorageSource wrong =
        () -> {
          throw new IllegalArgumentException("no such directory");
        };
    try (var ended = start(wrong, "a")) {
      assertThatThrownBy(() -> read(ended))
          .isInstanceOf(UnavailableException.class)
          .hasMessageContainingAll("has ended", "no such directory");
    }
  }

  @Test
  void aLeaderThatIsCutOffReadsNothing() throws Exception {
    try (var leader = start(memory::open, "a")) {
      leader.awaitLead(LONG);
      memory.cutOff();
      assertThatThrownBy(() -> leader.current(Duration.ofMillis(40)))
          .isInstanceOf(UnavailableException.class);
    }
  }

  @Test
  void aClosedMasterReadsNothing() throws Exception {
    var closed = start(memory::open, "a");
    closed.awaitLead(LONG);
    closed.close();
    assertThatThrownBy(() -> read(closed)).hasMessageContaining("has ended");
  }

  @Test
  void aPatientReaderAsksBrieflyAndHearsAnInterruptThatTheStorageNoticed() throws Exception {
    Thread reader = Thread.currentThread();
    List<Duration> timeouts = new ArrayList<>();
    class Silent extends ForwardingStorage implements HeadLookup {
      Silent() throws StorageException {
        super(memory.open());
      }

      @Override
      public Head readHead(Duration timeout) throws StorageException {
        if (cutOff && Thread.currentThread() == reader) {
          timeouts.add(timeout);
          reader.interrupt();
          throw new UnavailableException("interrupted");
        }
        try (Snapshot all = read(timeout)) {
          return new Head(all.version(), all.epoch(), all.header());
        }
      }
    }
    try (var leader = start(memory::open, "a")) {
      set(leader.awaitLead(LONG), 1);
      try (var standby = start(Silent::new, "b")) {
        assertThat(read(standby)).isEqualTo(1);
        cutOff = true;
        for (Duration timeout : List.of(Duration.ofDays(1), Duration.ofMillis(40))) {
          assertThatThrownBy(() -> standby.current(timeout))
              .isInstanceOf(InterruptedException.class);
        }
        assertThat(timeouts.get(0)).isLessThan(LONG);
      }
    }
  }

  @Test
  void aStandbyWithTheLeadersAddressIsNotInOrder() throws Exception {
    try (var leader = start(memory::open, "http://127.0.1.1:8080")) {
      leader.awaitLead(LONG);
      try (var twin = start(memory::open, "http://127.0.1.1:8080")) {
        await().until(() -> twin.health().explanation().contains("an address of its own"));
      }
    }
  }
}
