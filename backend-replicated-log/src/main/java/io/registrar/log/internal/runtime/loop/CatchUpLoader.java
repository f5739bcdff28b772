package io.registrar.log.internal.runtime.loop;

import io.registrar.log.internal.consensus.step.Input;
import io.registrar.log.internal.consensus.step.Output;
import io.registrar.log.internal.storage.DamagedEntryException;
import java.io.IOException;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the entries that a lagging peer has asked for. It does so on the replica's thread, because
 * a load is limited to one message, and usually hits the page cache.
 */
final class CatchUpLoader {
  private static final Logger LOG = LoggerFactory.getLogger(ReplicaDriver.class);

  private final StoreWriter store;
  private boolean readsFail;

  CatchUpLoader(StoreWriter store) {
    this.store = store;
  }

  /** Empty if the read fails: the peer gets no reply, and retries here or elsewhere. */
  Optional<Input.Loaded> load(Output.Load load) throws DamagedEntryException {
    try {
      Input.Loaded loaded =
          new Input.Loaded(load, store.read(load.from(), load.through(), load.most()));
      readsFail = false;
      return Optional.of(loaded);
    } catch (DamagedEntryException e) {
      throw e;
    } catch (IOException e) {
      if (!readsFail) { // once for each run of failures
        LOG.warn(
            "entries from position {} on cannot be read now, and member {} has to wait for them: {}",
            load.from().value(),
            load.to().value(),
            e.toString());
      }
      readsFail = true;
      return Optional.empty();
    }
  }
}
