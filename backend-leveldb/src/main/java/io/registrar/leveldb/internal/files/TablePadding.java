package io.registrar.leveldb.internal.files;

import io.registrar.internal.base.disk.SyncedFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;

/**
 * Repairs tables compacted by LevelDB's Java port, which records {@value #BYTES} bytes more in the
 * manifest than it has written. The native library looks for a table's footer where the manifest
 * says that the table ends, and so could not read the store. With that many zeros inserted before
 * the footer, both implementations can read it.
 */
public final class TablePadding {
  /** The port's overcount: the size of an empty block. */
  public static final int BYTES = 4;

  private TablePadding() {}

  /** Inserts the zeros. The table is replaced atomically. */
  public static void add(Path table) throws IOException {
    byte[] found = StoreFiles.read(table);
    int footerAt = found.length - TableBlocks.FOOTER;
    ByteBuffer padded = ByteBuffer.allocate(found.length + BYTES);
    padded.put(found, 0, footerAt).putInt(0).put(found, footerAt, TableBlocks.FOOTER).flip();
    // The copy ends in "dbtmp" so that, if a crash leaves it behind, LevelDB deletes it on the next
    // open.
    Path copy = Path.of(table.toString().replaceFirst("sst$", "dbtmp"));
    StoreFiles.change(copy, () -> SyncedFiles.replace(table, copy, padded));
  }
}
