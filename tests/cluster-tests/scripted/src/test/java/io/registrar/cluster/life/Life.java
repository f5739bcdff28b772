package io.registrar.cluster.life;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.RegistryEdit;
import io.registrar.record.Registry;
import io.registrar.spi.StorageException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** Draws the steps of one registry's life, and compares it with the model after each. */
final class Life {
  private interface Step {
    void take() throws Exception;
  }

  private final World world;
  private final Deployments deployments;
  private final List<Step> opening;
  private final Step backUp;

  /** Each step stands in these lists as often as it is likely. */
  private final List<Step> whileLed = new ArrayList<>();

  private final List<Step> whileStopped = new ArrayList<>();
  private long lastToken;

  Life(World world) {
    this.world = world;
    deployments = new Deployments(world);
    Repairs repairs = new Repairs(world);
    KeyedRequests requests = new KeyedRequests(world);
    PutBacks putBacks = new PutBacks(world);
    WholeRegistry whole = new WholeRegistry(world);
    backUp = whole::backUp;
    opening =
        List.of(
            repairs::write,
            repairs::write,
            repairs::write,
            repairs::setAside,
            requests::send,
            whole::backUp);
    add(whileLed, 5, repairs::write);
    add(whileLed, 2, repairs::put);
    add(whileLed, 4, repairs::setAside);
    add(whileLed, 4, repairs::takeBack);
    add(whileLed, 4, repairs::takeBackInAnOperation);
    add(whileLed, 5, requests::send);
    add(whileLed, 6, requests::repeat);
    add(whileLed, 4, putBacks::putBack);
    add(whileLed, 2, putBacks::undo);
    add(whileLed, 2, whole::backUp);
    add(whileLed, 1, whole::checkBackup);
    add(whileLed, 1, whole::restoreInPlace);
    add(whileLed, 1, whole::move);
    add(whileLed, 7, deployments::deployAny);
    add(whileLed, 1, deployments::pause);
    add(whileStopped, 6, deployments::restart);
    add(whileStopped, 5, deployments::deployAny);
    add(whileStopped, 1, whole::restoreInPlace);
    add(whileStopped, 1, whole::move);
    add(whileStopped, 1, whole::backUp);
  }

  private static void add(List<Step> steps, int times, Step step) {
    steps.addAll(Collections.nCopies(times, step));
  }

  void live(int steps) throws Exception {
    for (Step step : opening) {
      requireLeader();
      step.take();
      check();
    }
    for (int i = 0; i < steps; i++) {
      next().take();
      check();
    }
    requireLeader();
    check();
  }

  private Step next() {
    if (world.isLed()) {
      return world.any(whileLed);
    }
    // That state is rare, and a backup of it has records in two forms.
    return world.model.isHalfConverted() && world.oneIn(3) ? backUp : world.any(whileStopped);
  }

  private void requireLeader() throws StorageException {
    while (!world.isLed()) {
      deployments.restart();
    }
  }

  private void check() throws Exception {
    if (world.isLed() && world.model.copy().expire(world.clock.instant())) {
      // The step has stored what is due. A takeover removes it at once, a leader at some time.
      world.stop();
      requireLeader();
    }
    if (!world.model.isHalfConverted()) {
      Model.Contents stored = Model.Contents.of(world.stored());
      Model.Contents expected = world.model.contents();
      assertThat(stored.values()).containsExactlyInAnyOrderEntriesOf(expected.values());
      assertThat(stored.receipts()).as("receipts").isEqualTo(expected.receipts());
    }
    if (world.isLed()) {
      Registry registry = world.master().read();
      List<Item> read = new ArrayList<>();
      for (Form<?> form : world.program.forms()) {
        registry.all(form.type()).forEach(it -> read.add(form.item(it)));
      }
      assertThat(read).containsExactlyInAnyOrderElementsOf(world.model.records.values());
      long token = world.master().apply(RegistryEdit::fencingToken).orElseThrow().result();
      assertThat(token).as("the fencing token").isGreaterThan(lastToken);
      lastToken = token;
    }
  }
}
