package io.registrar.leveldb.internal.javaengine;

import io.registrar.internal.base.message.Causes;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.iq80.leveldb.impl.FileMetaData;
import org.iq80.leveldb.impl.TableCache;
import org.iq80.leveldb.table.UserComparator;
import org.iq80.leveldb.util.InternalTableIterator;
import org.iq80.leveldb.util.Slice;
import org.slf4j.LoggerFactory;

/**
 * [Internal] Replaces the port's cache of tables, which closes a deleted table only at a garbage
 * collection. Here a table stays open from its first use until no version has it. An iterator holds
 * its version. Thread-safe.
 *
 * @hidden
 */
public final class JavaEngineTables extends TableCache {
  private final File directory;
  private final UserComparator order;
  private final JavaEngineCompactions database = JavaEngineCompactions.ofThisOpening();
  private final Map<Long, JavaEngineTable> open = new ConcurrentHashMap<>();

  public JavaEngineTables(File directory, int size, UserComparator order, boolean verify) {
    super(directory, size, order, verify);
    this.directory = directory;
    this.order = order;
  }

  /**
   * The port shows each table that it has made of a log. It has the size from {@link File#length},
   * which is 0 after an error, and would then drop both the table and the log.
   */
  @Override
  public InternalTableIterator newIterator(FileMetaData table) {
    if (table.getFileSize() == 0) {
      throw new UncheckedIOException(
          new IOException(file(table.getNumber()) + ": its size could not be read"));
    }
    return newIterator(table.getNumber());
  }

  @Override
  public InternalTableIterator newIterator(long number) {
    return new InternalTableIterator(open.computeIfAbsent(number, this::load).iterator());
  }

  @Override
  public long getApproximateOffsetOf(FileMetaData table, Slice key) {
    return open.computeIfAbsent(table.getNumber(), this::load).getApproximateOffsetOf(key);
  }

  private JavaEngineTable load(long number) {
    File file = file(number);
    try {
      JavaEngineTableFile input = JavaEngineTableFile.open(file, database);
      try {
        return new JavaEngineTable(file.toString(), input, order);
      } catch (IOException | RuntimeException e) {
        input.close();
        throw e;
      }
    } catch (IOException e) {
      throw new UncheckedIOException(Causes.message(e), e);
    }
  }

  private File file(long number) {
    return new File(directory, JavaEngineFileNames.tableFileName(number));
  }

  @Override
  public void evict(long number) {
    JavaEngineTable table = open.remove(number);
    if (table != null) {
      try {
        table.file().close();
      } catch (IOException e) { // it was only read, and the port must go on to release its lock
        LoggerFactory.getLogger(JavaEngineTables.class).debug("a table did not close cleanly", e);
      }
    }
  }

  @Override
  public void close() {
    open.keySet().forEach(this::evict);
  }
}
