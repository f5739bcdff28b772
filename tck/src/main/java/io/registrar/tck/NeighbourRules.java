package io.registrar.tck;

import io.registrar.spi.Capability;
import io.registrar.spi.StorageException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;

/** Rule 6.1 for several storages in one process, which come and go in a random order. */
interface NeighbourRules extends RuleGroup {
  @Rule(
      value = "6.1",
      expects = "the other storages of a process go on working when one is closed or opened",
      lookAt = "a static pool, client or executor that one close() ends for all")
  default void rule_6_1_closingOneStorageLeavesTheOthersWorking() throws Exception {
    StorageTarget target = underTest().target();
    String name = target.registry().text();
    StorageTarget other = target.named(name.substring(Math.max(0, name.length() - 63)) + "2");
    List<Neighbour> all = new ArrayList<>();
    all.add(new Neighbour(underTest(), target, "a writer"));
    all.add(new Neighbour(underTest(), other, "the writer of another registry"));
    Collections.shuffle(all, new Random(HistoryRules.SEED));
    for (Neighbour one : all) {
      one.open();
    }
    for (Neighbour one : all) {
      one.close();
      mustWork(all, one + " was closed");
      one.open();
      mustWork(all, one + " was opened again");
      if (one.declares(Capability.SHARED)) {
        underTest().open(one.target).close();
        mustWork(all, "a second storage of " + one + " was opened and closed");
      }
    }
  }

  private static void mustWork(List<Neighbour> all, String step) {
    for (Neighbour one : all) {
      try {
        one.use();
      } catch (StorageException | RuntimeException | AssertionError e) {
        throw new AssertionError(one + " has failed after " + step + ": " + e, e);
      }
    }
  }
}
