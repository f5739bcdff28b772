package io.registrar.internal.base.disk;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.TRUNCATE_EXISTING;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.ClosedByInterruptException;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.ClosedDirectoryStreamException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileSystemException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.SecureDirectoryStream;
import java.nio.file.attribute.BasicFileAttributeView;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The files of one directory. With a descriptor, which Java offers on Linux with glibc, every call
 * reaches that directory, whatever is at its path now. Without one, every call goes by the path.
 * Thread-safe.
 */
public final class DirectoryHandle {
  private final Path path;
  private final @Nullable SecureDirectoryStream<Path> descriptor;
  private final Denials denials;

  DirectoryHandle(Path path, @Nullable SecureDirectoryStream<Path> descriptor) {
    this(path, descriptor, Denials.RETRY);
  }

  private DirectoryHandle(
      Path path, @Nullable SecureDirectoryStream<Path> descriptor, Denials denials) {
    this.denials = denials;
    this.path = path;
    this.descriptor = descriptor;
  }

  /** A handle that holds nothing. */
  public static DirectoryHandle byPath(Path path) {
    return new DirectoryHandle(path, null);
  }

  /** A handle with a descriptor, if the system and the directory's rights allow one. */
  static DirectoryHandle hold(Path path) throws IOException {
    DirectoryStream<Path> stream;
    try {
      stream = Files.newDirectoryStream(path);
    } catch (AccessDeniedException e) { // one may write in a directory that one cannot list
      return byPath(path);
    }
    if (stream instanceof SecureDirectoryStream<Path> descriptor
        && path.getFileSystem().equals(FileSystems.getDefault())) {
      return new DirectoryHandle(path, descriptor);
    }
    stream.close();
    return byPath(path);
  }

  /** The same files, for a caller that must not wait here; see {@link Denials#REPORT}. */
  public DirectoryHandle withoutRetries() {
    return new DirectoryHandle(path, descriptor, Denials.REPORT);
  }

  boolean hasDescriptor() {
    return descriptor != null;
  }

  /** Whether the descriptor fails for another reason than that its directory is deleted. */
  boolean hasFailed() {
    try {
      return descriptor != null && !attributes(".").isDirectory();
    } catch (IOException e) {
      return !(e instanceof NoSuchFileException);
    }
  }

  public FileChannel open(String name, OpenOption... options) throws IOException {
    return descriptor == null
        ? FileChannel.open(path.resolve(name), options)
        : on(name, (held, file) -> (FileChannel) held.newByteChannel(file, Set.of(options)));
  }

  public byte[] read(String name) throws IOException {
    if (descriptor == null) {
      return Files.readAllBytes(path.resolve(name));
    }
    try (InputStream in = Channels.newInputStream(open(name, READ))) {
      return in.readAllBytes();
    } catch (ClosedByInterruptException e) { // an interrupt says nothing about the file
      Thread.interrupted();
      try {
        return read(name);
      } finally {
        Thread.currentThread().interrupt();
      }
    }
  }

  /** Writes and syncs the temporary file, then renames it, so that a crash leaves no half file. */
  public void replace(String name, String temporary, ByteBuffer content) throws IOException {
    try (FileChannel channel = open(temporary, CREATE, TRUNCATE_EXISTING, WRITE)) {
      while (content.hasRemaining()) {
        channel.write(content);
      }
      channel.force(true);
    }
    rename(temporary, name);
  }

  /** Renames atomically, and replaces any file of the new name. */
  public void rename(String from, String to) throws IOException {
    if (descriptor == null) {
      denials.move(path.resolve(from), path.resolve(to));
      return;
    }
    on(
        from,
        (held, file) -> {
          held.move(file, held, file.resolveSibling(to));
          return file;
        });
  }

  public void delete(String name) throws IOException {
    if (descriptor == null) {
      denials.delete(path.resolve(name));
      return;
    }
    on(
        name,
        (held, file) -> {
          held.deleteFile(file);
          return file;
        });
  }

  public boolean has(String name) throws IOException {
    try {
      attributes(name);
      return true;
    } catch (NoSuchFileException e) {
      return false;
    }
  }

  /** Those of a file, or with the name "." of the directory itself. Links are not followed. */
  BasicFileAttributes attributes(String name) throws IOException {
    return descriptor == null
        ? Files.readAttributes(path.resolve(name), BasicFileAttributes.class, NOFOLLOW_LINKS)
        : on(
            name,
            (held, file) ->
                held.getFileAttributeView(file, BasicFileAttributeView.class, NOFOLLOW_LINKS)
                    .readAttributes());
  }

  /** The names of all entries, in no order. */
  public List<String> names() throws IOException {
    DirectoryStream<Path> entries =
        descriptor == null
            ? Files.newDirectoryStream(path)
            : on(".", (held, self) -> held.newDirectoryStream(self));
    try {
      List<String> names = new ArrayList<>();
      entries.forEach(entry -> names.add(String.valueOf(entry.getFileName())));
      return names;
    } catch (DirectoryIteratorException e) {
      throw e.getCause();
    } finally {
      close(entries);
    }
  }

  /** As {@link DirectorySync#sync}. */
  public void sync() throws IOException {
    if (descriptor == null) {
      DirectorySync.sync(path);
      return;
    }
    try (FileChannel channel = open(".", READ)) {
      channel.force(true);
    }
  }

  void close() throws IOException {
    if (descriptor != null) {
      close(descriptor);
    }
  }

  /** If this fails, some JDKs throw a checked exception of their own, which is no IOException. */
  private void close(DirectoryStream<Path> stream) throws IOException {
    try {
      stream.close();
    } catch (Exception e) {
      throw new IOException(path + ": " + e.getMessage(), e);
    }
  }

  private interface Call<T> {
    T make(SecureDirectoryStream<Path> held, Path file) throws IOException;
  }

  /** A failure names the whole path, which a call through a descriptor does not know. */
  private <T> T on(String name, Call<T> call) throws IOException {
    String file = path.resolve(name).toString();
    try {
      return call.make(Objects.requireNonNull(descriptor), Path.of(name));
    } catch (ClosedDirectoryStreamException e) {
      throw instead(new NoSuchFileException(file, null, "its directory was closed"), e);
    } catch (NoSuchFileException e) {
      throw instead(new NoSuchFileException(file), e);
    } catch (AccessDeniedException e) {
      throw instead(new AccessDeniedException(file), e);
    } catch (FileSystemException e) {
      throw instead(new FileSystemException(file, null, e.getReason()), e);
    }
  }

  /** Suppressed, because messages quote the innermost cause. */
  private static IOException instead(IOException named, Exception unnamed) {
    named.addSuppressed(unnamed);
    return named;
  }
}
