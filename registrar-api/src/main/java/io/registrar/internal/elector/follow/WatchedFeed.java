package io.registrar.internal.elector.follow;

import io.registrar.internal.registrar.calls.CallSite;
import io.registrar.internal.registrar.calls.ForeignCalls;
import io.registrar.spi.ChangeEvent;
import io.registrar.spi.ChangeFeed;
import io.registrar.spi.SharedArrays;
import io.registrar.spi.StorageException;
import java.time.Duration;

/** A storage's feed whose calls are watched. Its arrays are shared, and must not be changed. */
record WatchedFeed(ChangeFeed inner, ForeignCalls calls) implements ChangeFeed {
  @Override
  public ChangeEvent next(Duration timeout) throws StorageException {
    return calls.make(CallSite.STORAGE, timeout, () -> SharedArrays.next(inner, timeout));
  }

  @Override
  public void close() {
    calls.run(CallSite.STORAGE, inner::close);
  }
}
