package io.registrar.tck;

import io.registrar.spi.Floor;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageSession;
import io.registrar.tck.OutcomeRules.Outcome;
import io.registrar.tck.fault.ChildJvm;
import io.registrar.tck.fault.FileDamage;
import io.registrar.tck.fault.SmallDisk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assertions;

/** Rule 7.3: a full disk. Applies to storages that keep their files on this machine. */
interface FullDiskRules extends RuleGroup {
  /** Room for a small commit, and for a part of a large one. */
  long A_LITTLE_ROOM = 24 << 10;

  /** Enough to include large batches. */
  int TRIES = 9;

  @Rule(
      value = "7.3",
      expects =
          "on a full disk commits fail cleanly, the process lives, and its session goes on or ends"
              + " as it was told; once there is room, after reopening at the latest, the storage"
              + " works again with all that was acknowledged, and with nothing that was told as"
              + " without effect; whyUnwritable() is empty before a commit succeeds again",
      lookAt =
          "what a failed write leaves behind, in memory and at the end of a file, where the next"
              + " one follows it; writes through a memory map (SIGBUS); the reserve")
  default void rule_7_3_aFullDiskFailsCommitsCleanly() throws Exception {
    long bytes = underTest().offeredDiskBytes();
    Path asKilled = underTest().directory("as-killed");
    Path asClosed = underTest().directory("disk");
    try (SmallDisk disk = SmallDisk.mount(asClosed, bytes)) {
      StorageTarget target = underTest().targetIn(disk.directory());
      ReportedOutcomes outcomes = new ReportedOutcomes();
      try (ChildJvm child = underTest().child(EnduringProcess.class, target)) {
        endure(child, outcomes, "try 30");
        disk.fillUntilFree(0);
        Outcome refusal = endure(child, outcomes, "until-one-fails");
        Assertions.assertNotEquals(Outcome.COMMITTED, refusal, "a commit on a full disk");
        endure(child, outcomes, "try " + TRIES);
        disk.makeRoom();
        endure(child, outcomes, "has-room");
        disk.fillUntilFree(A_LITTLE_ROOM);
        endure(child, outcomes, "try " + TRIES);
        disk.makeRoom();
        endure(child, outcomes, "has-room");
        endure(child, outcomes, "try " + TRIES);
        FileDamage.copyTree(disk.directory(), asKilled);
        endure(child, outcomes, "close");
      }
      mustHold(target, outcomes, "after the storage was closed and opened again");
      replaceAllBelow(disk.directory(), asKilled);
      mustHold(target, outcomes, "after the process had died, and the storage was opened again");
    }
  }

  /** Sends the child a command, and returns the outcome of its last commit. */
  private static Outcome endure(ChildJvm child, ReportedOutcomes outcomes, String command)
      throws Exception {
    child.send(command);
    Outcome last = Outcome.COMMITTED;
    int latest = 0;
    for (String line = child.readLine(); !line.equals("done"); line = child.readLine()) {
      String said = line;
      Assertions.assertFalse(
          line.startsWith("broken "), () -> "a process whose disk ran full said: " + said);
      if (!line.startsWith("told ")) {
        continue; // ignore the storage's own output
      }
      String[] words = line.split(" ");
      int n = Integer.parseInt(words[1]);
      Outcome outcome = Outcome.valueOf(words[2]);
      outcomes.record(n, outcome);
      // A batch in doubt is reported twice; its first outcome is the one that counts.
      last = n > latest ? outcome : last;
      latest = n;
    }
    Assertions.assertTrue(child.isAlive(), "the process lives");
    return last;
  }

  private static void mustHold(StorageTarget target, ReportedOutcomes outcomes, String when)
      throws Exception {
    try (Storage storage = target.openSteadily()) {
      StorageSession session = storage.acquire("tck", Floor.NONE, RegistryUnderTest.timeout());
      outcomes.mustAllow(RegistryContents.drain(session.snapshot()), when);
      RegistryUnderTest.commit(session, Samples.put("works", "again"));
    }
  }

  /** A directory on which a disk is mounted cannot be replaced itself. */
  private static void replaceAllBelow(Path directory, Path by) throws IOException {
    for (Path gone : below(directory)) {
      FileDamage.deleteTree(gone);
    }
    for (Path copied : below(by)) {
      FileDamage.copyTree(copied, directory.resolve(by.relativize(copied).toString()));
    }
  }

  private static List<Path> below(Path directory) throws IOException {
    try (Stream<Path> paths = Files.list(directory)) {
      return paths.toList();
    }
  }
}
