package io.registrar.leveldb.internal.files;

import io.registrar.leveldb.internal.files.ByteCursor.MalformedException;

/**
 * Checks a LevelDB table: its blocks follow each other without a gap from the first byte to the
 * footer, or to its {@link TablePadding}, and each matches its checksum.
 */
final class TableBlocks {
  static final int FOOTER = 48;

  private static final int TRAILER = 5;
  private static final long MAGIC = 0xdb4775248b80fb57L;

  private final byte[] file;

  private TableBlocks(byte[] file) {
    this.file = file;
  }

  private record Block(int from, int size) {
    int next() {
      return from + size + TRAILER;
    }
  }

  /**
   * @throws MalformedException if a byte is corrupt; the message says where
   */
  static void check(byte[] file) throws MalformedException {
    new TableBlocks(file).check();
  }

  private void check() throws MalformedException {
    int footerAt = file.length - FOOTER;
    if (footerAt < 0) {
      throw new MalformedException(file.length + " bytes, which is less than a footer");
    }
    if (new ByteCursor(file, file.length - 8, file.length).fixed64() != MAGIC) {
      throw new MalformedException("no footer at its end");
    }
    ByteCursor footer = new ByteCursor(file, footerAt, file.length - 8);
    Block metaIndex = block(footer);
    Block index = block(footer);
    requireZeros(footer.position(), file.length - 8);
    requireChecksum(index);
    int checked = checkData(index);
    requireAt(checked, metaIndex);
    requireChecksum(metaIndex);
    requireAt(metaIndex.next(), index);
    int padding = footerAt - index.next();
    if (padding != 0 && padding != TablePadding.BYTES) {
      throw new MalformedException(padding + " bytes between the index and the footer");
    }
    requireZeros(index.next(), footerAt);
  }

  /** Checks the blocks that the index lists, and returns their end offset. */
  private int checkData(Block index) throws MalformedException {
    int restarts = ByteCursor.fixed32(file, index.from + index.size - 4);
    int end = index.from + index.size - 4 - 4 * restarts;
    if (restarts < 0 || end < index.from) {
      throw new MalformedException("an index of " + restarts + " restarts");
    }
    ByteCursor entries = new ByteCursor(file, index.from, end);
    int checked = 0;
    while (entries.hasMore()) {
      entries.varint();
      long keyBytes = entries.varint();
      long valueBytes = entries.varint();
      entries.skip(keyBytes);
      int valueAt = entries.position();
      Block data = block(entries);
      // The Java port pads it.
      entries.skip(valueAt + valueBytes - entries.position());
      requireAt(checked, data);
      requireChecksum(data);
      checked = data.next();
    }
    return checked;
  }

  private Block block(ByteCursor in) throws MalformedException {
    long from = in.varint();
    long size = in.varint();
    if (from < 0
        || size < 4
        || from > file.length
        || size > file.length - FOOTER - TRAILER - from) {
      throw new MalformedException(
          "a block of "
              + size
              + " bytes at "
              + from
              + " that is too short or does not fit into the file of "
              + file.length
              + " bytes");
    }
    return new Block((int) from, (int) size);
  }

  private void requireZeros(int from, int to) throws MalformedException {
    for (int i = from; i < to; i++) {
      if (file[i] != 0) {
        throw new MalformedException("a non-zero padding byte at " + i);
      }
    }
  }

  private void requireAt(int expected, Block block) throws MalformedException {
    if (block.from != expected) {
      throw new MalformedException("a block at " + block.from + " instead of at " + expected);
    }
  }

  private void requireChecksum(Block block) throws MalformedException {
    int sumAt = block.from + block.size + 1;
    if (LevelDbChecksum.masked(file, block.from, block.size + 1)
        != ByteCursor.fixed32(file, sumAt)) {
      throw new MalformedException(
          "a block of "
              + block.size
              + " bytes at "
              + block.from
              + " that does not match its checksum");
    }
  }
}
