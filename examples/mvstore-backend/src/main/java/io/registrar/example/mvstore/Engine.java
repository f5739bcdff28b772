package io.registrar.example.mvstore;

import io.registrar.spi.DamagedException;
import io.registrar.spi.Header;
import io.registrar.spi.InUseException;
import io.registrar.spi.IncompatibleException;
import io.registrar.spi.StorageException;
import io.registrar.spi.UnavailableException;
import io.registrar.spi.support.ProcessLock;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.h2.mvstore.DataUtils;
import org.h2.mvstore.MVMap;
import org.h2.mvstore.MVStore;
import org.h2.mvstore.MVStoreException;
import org.jspecify.annotations.Nullable;

/** The open store file: holds the records and the head, and translates MVStore's failures. */
final class Engine {
  private static final String HEAD = "head";
  private static final String FORMAT = "H:2,";
  private static final int BLOCK = 4096;

  private final MVStore store;
  final OpenedFile file;
  final MVMap<String, byte[]> records;
  private final MVMap<String, byte[]> heads;

  /** MVStore's own lock is lost when a second opening in this process fails. */
  private final ProcessLock lock;

  /** The head: what changes with every commit and every acquire. */
  record Head(long version, long epoch, Header header) {}

  Engine(Path file) throws StorageException {
    lock = ProcessLock.take(file, Path.of(file + ".pid"), "--work_dir");
    MVStore started = null;
    boolean opened = false;
    try {
      requireOwnFormat(file);
      // Only commit() may commit. An automatic commit, by a background thread or on a full buffer,
      // could split a large batch.
      store =
          new MVStore.Builder()
              .fileName(file.toString())
              .autoCommitDisabled()
              .autoCommitBufferSize(0)
              .open();
      started = store;
      records = store.openMap("records");
      heads = store.openMap("head");
      this.file = new OpenedFile(file);
      opened = true;
    } catch (MVStoreException e) {
      throw refusal(file, e);
    } catch (RuntimeException e) {
      throw new DamagedException(file + " cannot be read", e);
    } catch (IOException e) {
      throw new UnavailableException(file + " cannot be used", e);
    } finally {
      if (!opened) {
        if (started != null) {
          started.closeImmediately();
        }
        lock.close();
      }
    }
  }

  /** MVStore reports any foreign file as corrupt, so check for either copy of its header first. */
  private static void requireOwnFormat(Path file) throws IOException, IncompatibleException {
    if (Files.notExists(file) || Files.size(file) == 0) {
      return;
    }
    try (InputStream in = Files.newInputStream(file)) {
      String start = new String(in.readNBytes(2 * BLOCK), StandardCharsets.ISO_8859_1);
      if (!start.startsWith(FORMAT) && !start.startsWith(FORMAT, BLOCK)) {
        throw new IncompatibleException(file + " is not an MVStore file");
      }
    }
  }

  void close() {
    try {
      store.close(0);
    } catch (RuntimeException e) {
      store.closeImmediately();
    } finally {
      lock.close();
    }
  }

  Head head() throws DamagedException {
    try {
      byte @Nullable [] bytes = heads.get(HEAD);
      if (bytes == null) {
        return new Head(0, 0, Header.EMPTY);
      }
      ByteBuffer head = ByteBuffer.wrap(bytes);
      long version = head.getLong();
      long epoch = head.getLong();
      byte[] header = new byte[head.remaining()];
      head.get(header);
      return new Head(version, epoch, Header.of(header));
    } catch (RuntimeException e) {
      throw new DamagedException("the head of the store cannot be read", e);
    }
  }

  void setHead(Head head) {
    byte[] header = head.header().bytes();
    heads.put(
        HEAD,
        ByteBuffer.allocate(16 + header.length)
            .putLong(head.version())
            .putLong(head.epoch())
            .put(header)
            .array());
  }

  /** Commits all pending changes; they are durable on return. */
  void commit() {
    file.write(store::commit);
    store.sync();
  }

  private static StorageException refusal(Path file, MVStoreException e) {
    return switch (e.getErrorCode()) {
      case DataUtils.ERROR_FILE_LOCKED ->
          new InUseException(file + " is held by another program", e);
      case DataUtils.ERROR_FILE_CORRUPT -> new DamagedException(file + " is damaged", e);
      case DataUtils.ERROR_UNSUPPORTED_FORMAT ->
          new IncompatibleException(
              file + " has a format that this MVStore version does not support", e);
      default -> new UnavailableException(file + " cannot be opened", e);
    };
  }
}
