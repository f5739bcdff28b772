package io.registrar.tck;

import io.registrar.spi.Capability;
import io.registrar.spi.Storage;
import io.registrar.tck.fault.ChildJvm;
import io.registrar.tck.fault.FileDamage;
import io.registrar.tck.fault.PowerLoss;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Assertions;

/**
 * Rules 2.1 and 2.2 under SIGKILL and power loss, in real processes. Apply to storages that declare
 * DURABLE.
 */
interface DurabilityRules extends RuleGroup {
  @Rule(
      value = "2.2",
      expects = "a commit that was acknowledged is there after SIGKILL right after it",
      lookAt = "answers that are given before the write has left the process")
  default void rule_2_2_acknowledgedCommitsSurviveSigkillAtOnce() throws Exception {
    underTest().requires(Capability.DURABLE, "nothing outlives the process");
    for (int n = 1; n <= 2; n++) {
      try (ChildJvm child = underTest().child()) {
        TargetProcess.tell(child, "open", "opened");
        TargetProcess.tell(child, "acquire", "acquired");
        String answer = TargetProcess.tell(child, "commit " + n, "committed ");
        child.kill();
        Assertions.assertEquals("committed " + n + " " + n, answer, "the child's commit");
      }
      mustHoldThrough(n, n);
    }
  }

  @Rule(
      value = "2.2",
      expects =
          "all acknowledged commits are there after SIGKILL at any instant, each once and whole",
      lookAt = "writes that are not one step of the engine; buffers flushed after the answer")
  default void rule_2_2_acknowledgedCommitsSurviveSigkillAtRandomInstants() throws Exception {
    underTest().requires(Capability.DURABLE, "nothing outlives the process");
    Random random = new Random(22);
    int last = 0;
    for (int round = 0; round < 3; round++) {
      int acknowledged = streamUntilKilled(List.of(), last, (round + 0.5) / 3, random);
      last = mustHoldThrough(acknowledged, acknowledged + 1);
      if (underTest().capabilities().contains(Capability.SHARED)) {
        // A server may still finish the dead process's last commit, until an acquire fences it.
        try (Storage storage = underTest().target().openSteadily()) {
          RegistryUnderTest.lead(storage).close();
        }
        last = mustHoldThrough(last, acknowledged + 1);
      }
    }
  }

  @Rule(
      value = "2.2",
      expects =
          "all acknowledged commits are there after a power loss: synced bytes alone are sure",
      lookAt = "a sync option that is never set; answers that are given before the sync")
  default void rule_2_2_acknowledgedCommitsSurviveAPowerLoss() throws Exception {
    underTest().requires(Capability.DURABLE, "nothing outlives the process");
    Path files =
        underTest()
            .offered(Faults.FILES, "the backend offers no files to lose bytes of")
            .of(underTest().target());
    underTest().open().close();
    Path asWritten = underTest().directory("written");
    Path images = underTest().directory("images");
    Path shadow = underTest().directory("synced");
    Random random = new Random(23);
    int last = 0;
    for (int round = 0; round < 2; round++) {
      PowerLoss loss = PowerLoss.of(files, shadow);
      int acknowledged = streamUntilKilled(loss.launcher(), last, (round + 1.0) / 3, random);
      FileDamage.copyTree(files, asWritten);
      for (int kind = 0; kind < 4; kind++) {
        loss.leave(images.resolve(Integer.toString(kind)), kind, random);
      }
      for (int kind = 0; kind < 4; kind++) {
        FileDamage.copyTree(images.resolve(Integer.toString(kind)), files);
        mustHoldThrough(acknowledged, acknowledged + 1);
      }
      FileDamage.copyTree(asWritten, files);
      last = mustHoldThrough(acknowledged, acknowledged + 1);
    }
  }

  /**
   * Lets a process commit until it is killed at a random moment; returns the last acknowledged
   * batch.
   */
  private int streamUntilKilled(List<String> launcher, int last, double part, Random random)
      throws Exception {
    try (ChildJvm child = underTest().child(launcher)) {
      TargetProcess.tell(child, "open", "opened");
      String acquired = TargetProcess.tell(child, "acquire", "acquired ");
      Assertions.assertTrue(
          acquired.endsWith(" " + last),
          () -> "a new process must find all as it was, and said: " + acquired);
      child.send("stream " + (last + 1));
      int acknowledged = number(TargetProcess.next(child, "committed "));
      long began = System.nanoTime();
      int more = Math.max(1, random.nextInt(60));
      for (int n = 0; n < more; n++) {
        acknowledged = number(TargetProcess.next(child, "committed "));
      }
      long span = Math.max(5_000_000, (System.nanoTime() - began) / more);
      // Each round places its kill in another part of the following commits, even of slow ones.
      LockSupport.parkNanos((long) (span * part));
      child.kill();
      List<String> rest = child.drain();
      return rest.isEmpty() ? acknowledged : Math.max(acknowledged, lastOf(rest, acknowledged));
    }
  }

  /** Checks what a new process would find, and returns the last batch. */
  private int mustHoldThrough(int least, int most) throws Exception {
    try (Storage storage = underTest().target().openSteadily()) {
      RegistryContents state = RegistryUnderTest.read(storage);
      int last = new Markers(TargetProcess.SHARED_RECORDS).last(state, "after SIGKILL");
      Assertions.assertTrue(
          last >= least && last <= most,
          () -> "acknowledged were " + least + " commits, and there are " + last);
      Assertions.assertEquals(last, Markers.in(state).size(), "each commit left its record");
      Assertions.assertEquals(last, state.version(), "the version after " + last + " commits");
      return last;
    }
  }

  private static int number(String answer) {
    return Integer.parseInt(answer.split(" ")[1]);
  }

  /** The last complete acknowledgement; the very last line may have been truncated by the kill. */
  private static int lastOf(List<String> lines, int before) {
    int last = before;
    for (String line : lines) {
      if (line.matches("committed \\d+ \\d+") && number(line) == last + 1) {
        last++;
      }
    }
    return last;
  }
}
