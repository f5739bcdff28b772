package io.registrar.tck.network;

import io.registrar.tck.Faults;
import java.util.concurrent.Phaser;
import org.jspecify.annotations.Nullable;

/**
 * One restart of the engine that serves several trials, because a restart takes seconds and hits
 * every registry. The trials first wait until all are prepared, so that no call runs out of time
 * while another trial still sets up. Thread-safe.
 */
final class SharedRestart {

  private static final int AT_THE_FAULT = 1;

  private final Phaser phases;
  private volatile @Nullable Exception failure;

  SharedRestart(Faults.RestartableEngine engine, int trials) {
    phases =
        new Phaser(trials) {
          @Override
          protected boolean onAdvance(int phase, int parties) {
            try {
              if (phase == AT_THE_FAULT && parties > 0) {
                engine.restart();
              }
            } catch (Exception e) {
              failure = e;
            } catch (AssertionError e) {
              // Record the failure, because throwing here would block the other trials for ever.
              failure = new IllegalStateException(e);
            }
            return parties == 0;
          }
        };
  }

  void awaitAllPrepared() throws InterruptedException {
    phases.awaitAdvanceInterruptibly(phases.arrive());
  }

  /** Returns when all trials have called this, and the engine is back. */
  void awaitRestart() throws InterruptedException {
    phases.awaitAdvanceInterruptibly(phases.arrive());
    Exception failed = failure;
    if (failed != null) {
      throw new AssertionError("the engine of withRestart did not restart: " + failed, failed);
    }
  }

  /** Lets the others go on without a trial that has ended, however early. */
  void leave() {
    phases.arriveAndDeregister();
  }
}
