package io.registrar.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.MovedRegistry;
import io.registrar.RegistryHead;
import io.registrar.RegistryState;
import io.registrar.record.Digest;
import io.registrar.spi.Snapshot;
import io.registrar.spi.Storage;
import io.registrar.tck.fault.ChildJvm;
import io.registrar.tck.fault.FileDamage;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Commands that are killed at random moments while they fill a storage: afterwards at most one
 * registry is active, and whole, and the same command ends well.
 */
class KilledCommandTest {
  private static final String LEVELDB = "--registry=leveldb";
  private static final int FEW = 2_000;
  private static final int MANY = 20_000;
  private static final int KILLED = 128 + 9;
  private static final Duration LIFE = Duration.ofMinutes(2);

  private final Terminal terminal = new Terminal();
  @TempDir private Path directory;
  private Path old;

  /** The estimate of how long a command writes. */
  private long millis = 300;

  /** The kills that have met a running command. */
  private int kills;

  @BeforeEach
  void anOldMaster() throws Exception {
    old = Files.createDirectory(directory.resolve("old"));
  }

  @Test
  @Tag("slow")
  void aRestoreThatWasKilled() throws Exception {
    restore(1, FEW, 1);
  }

  @Test
  @Tag("long")
  void fiftyRestoresThatWereKilled() throws Exception {
    restore(50, MANY, System.nanoTime());
  }

  @Test
  @Tag("slow")
  void aMoveThatWasKilled() throws Exception {
    move(1, FEW, 1);
  }

  @Test
  @Tag("long")
  void fiftyMovesThatWereKilled() throws Exception {
    move(50, MANY, System.nanoTime());
  }

  private void restore(int times, int agents, long seed) throws Exception {
    Digest digest = LevelDbMaster.admitsMany(old, agents).digest();
    String file = directory.resolve("file").toString();
    terminal.succeed("snapshot", "save", file, LEVELDB, "--work_dir=" + old);
    Random random = new Random(seed);
    for (int i = 0; kills < times; i++) {
      Path target = directory.resolve("target");
      String[] command = {
        "snapshot", "restore", file, "--registry_name=registry", LEVELDB, "--work_dir=" + target
      };
      killWhileItFills(target, random, command);
      Optional<RegistryHead> found = head(target);
      if (isActive(found)) {
        assertThat(found.orElseThrow().digest()).as("seed %d, %d", seed, i).isEqualTo(digest);
      } else {
        terminal.succeed(command);
      }
      requireWhole(target);
      FileDamage.deleteTree(target);
    }
  }

  private void move(int times, int agents, long seed) throws Exception {
    LevelDbMaster.admitsMany(old, agents);
    Random random = new Random(seed);
    int left = 0;
    for (int i = 0; kills < times; i++) {
      Path from = directory.resolve("from");
      Path target = directory.resolve("target");
      FileDamage.copyTree(old, from);
      Path flags =
          Files.writeString(directory.resolve("flags"), "registry=leveldb\nwork_dir=" + from);
      String[] command = {"migrate", "--from=" + flags, LEVELDB, "--work_dir=" + target};
      killWhileItFills(target, random, command);
      assertThat(isActive(head(from)) && isActive(head(target)))
          .as("both are active: seed %d, %d", seed, i)
          .isFalse();
      try (Storage source = LevelDbMaster.open(from)) {
        left += MovedRegistry.hasLeft(source, Duration.ofSeconds(20)) ? 1 : 0;
      }
      terminal.succeed(command);
      assertThat(head(from).orElseThrow().state()).isEqualTo(RegistryState.MOVED);
      requireWhole(target);
      FileDamage.deleteTree(from);
      FileDamage.deleteTree(target);
    }
    System.out.println(left + " had left when they ended or were killed");
  }

  /**
   * Kills a command at a random moment after it has begun to write, unless it has ended by then.
   */
  private void killWhileItFills(Path target, Random random, String... command) throws Exception {
    try (ChildJvm child = ChildJvm.start(Main.class, LIFE, command)) {
      while (!Files.exists(target.resolve("registry.leveldb")) && child.isAlive()) {
        LockSupport.parkNanos(1_000_000);
      }
      LockSupport.parkNanos((long) (random.nextDouble() * millis * 1_000_000));
      child.kill();
      int status = child.awaitExit();
      assertThat(status).as(child.errorText()).isIn(0, KILLED);
      kills += status == KILLED ? 1 : 0;
      millis = status == KILLED ? millis * 5 / 4 : millis * 3 / 4;
      assertThat(millis).as("the command always ends before it can be killed").isPositive();
    }
  }

  private void requireWhole(Path work) throws Exception {
    assertThat(terminal.succeed("verify", LEVELDB, "--work_dir=" + work))
        .contains("ACTIVE", "no problems found");
  }

  private static boolean isActive(Optional<RegistryHead> head) {
    return head.filter(found -> found.state() == RegistryState.ACTIVE).isPresent();
  }

  private static Optional<RegistryHead> head(Path work) throws Exception {
    try (Storage storage = LevelDbMaster.open(work);
        Snapshot snapshot = storage.read(Duration.ofSeconds(20))) {
      return snapshot.header().isEmpty()
          ? Optional.empty()
          : Optional.of(RegistryHead.of(snapshot));
    }
  }
}
