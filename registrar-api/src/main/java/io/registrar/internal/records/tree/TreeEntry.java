package io.registrar.internal.records.tree;

import io.registrar.spi.RecordKey;

/**
 * What a tree knows of its entries. Not an interface, so that reaching a key stays a field read.
 */
public abstract class TreeEntry {
  private final RecordKey key;

  protected TreeEntry(RecordKey key) {
    this.key = key;
  }

  public final RecordKey key() {
    return key;
  }
}
