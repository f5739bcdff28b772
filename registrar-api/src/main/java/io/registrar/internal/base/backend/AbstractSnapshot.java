package io.registrar.internal.base.backend;

import io.registrar.spi.Header;
import io.registrar.spi.Snapshot;

/** A snapshot's head, which never changes. A subclass supplies the records. */
public abstract class AbstractSnapshot implements Snapshot {
  private final long version;
  private final long epoch;
  private final Header header;

  protected AbstractSnapshot(long version, long epoch, Header header) {
    this.version = version;
    this.epoch = epoch;
    this.header = header;
  }

  @Override
  public final long version() {
    return version;
  }

  @Override
  public final long epoch() {
    return epoch;
  }

  @Override
  public final Header header() {
    return header;
  }
}
