package io.registrar.tck.plain;

import io.registrar.spi.DamagedException;
import io.registrar.spi.StorageException;
import io.registrar.spi.UnavailableException;
import io.registrar.spi.support.ProcessLock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;

/** The file of a {@link PlainStorage}, replaced whole, and the lock beside it. */
final class PlainFile implements PlainStore {
  private final Path file;
  private final ProcessLock lock;

  private PlainFile(Path file, ProcessLock lock) {
    this.file = file;
    this.lock = lock;
  }

  static PlainFile lock(Path file) throws StorageException {
    Path holder = Path.of(file + ".lock");
    try {
      Files.createDirectories(file.getParent());
      return new PlainFile(file, ProcessLock.take(file, holder, "--work_dir"));
    } catch (IOException e) {
      throw new UnavailableException(holder + " cannot be locked", e);
    }
  }

  @Override
  public PlainContents read() throws StorageException {
    if (Files.notExists(file)) {
      return PlainContents.empty();
    }
    try {
      return PlainContents.fromBytes(Files.readAllBytes(file), file.toString());
    } catch (IOException e) {
      throw new DamagedException(file + " cannot be read", e);
    }
  }

  @Override
  public void write(PlainContents contents) throws IOException {
    replaceBy(contents.toBytes());
  }

  private void replaceBy(byte[] bytes) throws IOException {
    Path written = Path.of(file + ".new");
    // Use a stream, because an interrupt would close a channel.
    try (var out = new java.io.FileOutputStream(written.toFile())) {
      out.write(bytes);
      out.getFD().sync();
    }
    Files.move(written, file, StandardCopyOption.ATOMIC_MOVE);
  }

  @Override
  public void close() {
    lock.close();
  }
}
