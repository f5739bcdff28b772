package io.registrar.leveldb.internal.javaengine;

import java.io.IOException;
import java.util.Comparator;
import org.iq80.leveldb.table.Block;
import org.iq80.leveldb.table.BlockHandle;
import org.iq80.leveldb.table.Footer;
import org.iq80.leveldb.table.Table;
import org.iq80.leveldb.util.Slice;
import org.iq80.leveldb.util.Slices;

/** Replaces the port's table, which would let a compaction copy damage under a new checksum. */
final class JavaEngineTable extends Table {
  JavaEngineTable(String name, JavaEngineTableFile file, Comparator<Slice> order)
      throws IOException {
    super(name, file, order, true);
  }

  /** The port's constructor reads before a field of this class could be set. */
  JavaEngineTableFile file() {
    return (JavaEngineTableFile) fileChannel;
  }

  @Override
  protected Footer init() throws IOException {
    byte[] footer = file().bytes(file().size() - Footer.ENCODED_LENGTH, Footer.ENCODED_LENGTH);
    try {
      return Footer.readFooter(Slices.wrappedBuffer(footer));
    } catch (IllegalArgumentException | ArithmeticException e) {
      throw file().damaged("its footer is not valid (" + e.getMessage() + ")");
    }
  }

  /** No release has written a compressed block. */
  @Override
  protected Block readBlock(BlockHandle handle) throws IOException {
    byte[] block = file().block(handle.getOffset(), handle.getDataSize());
    return new Block(new Slice(block, 0, handle.getDataSize()), comparator);
  }
}
