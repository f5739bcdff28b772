package io.registrar.leveldb.internal.javaengine;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import org.iq80.leveldb.impl.FileMetaData;
import org.iq80.leveldb.impl.TableCache;
import org.iq80.leveldb.table.UserComparator;
import org.iq80.leveldb.util.InternalTableIterator;

/**
 * [Internal] Replaces the port's cache of tables, to which it shows each table that it has made of
 * a log. It has the size from {@link File#length}, which is 0 after an error, and would then drop
 * both the table and the log.
 *
 * @hidden
 */
public final class JavaEngineTables extends TableCache {
  private final File directory;

  public JavaEngineTables(File directory, int size, UserComparator order, boolean verify) {
    super(directory, size, order, verify);
    this.directory = directory;
  }

  @Override
  public InternalTableIterator newIterator(FileMetaData table) {
    if (table.getFileSize() == 0) {
      File file = new File(directory, JavaEngineFileNames.tableFileName(table.getNumber()));
      throw new UncheckedIOException(new IOException(file + ": its size could not be read"));
    }
    return super.newIterator(table);
  }
}
