package io.registrar.leveldb.internal.engine;

import io.registrar.spi.IncompatibleException;
import io.registrar.spi.OptionSpelling;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.LoggerFactory;

/**
 * Keeps a store from the native engine's two defects on Windows: it does not flush its commits, and
 * it reads the UTF-8 of its path in the ANSI code page, which leads to another directory.
 *
 * @param system the value of the system property {@code os.name}
 * @param codePage the name of the charset that is Windows' ANSI code page
 */
public record Platform(String system, String codePage) {
  /** A store that cannot be opened is tried again and again. */
  private static final AtomicBoolean WARNED = new AtomicBoolean();

  public static Platform ofThisProcess() {
    return new Platform(
        System.getProperty("os.name"), System.getProperty("sun.jnu.encoding", "UTF-8"));
  }

  /**
   * Checks a choice for a registry's directory, which need not exist. Changes no file.
   *
   * @throws IncompatibleException if the store's files lie under a garbled name, or would
   */
  public void admit(Path directory, EngineChoice choice, OptionSpelling spelling)
      throws IncompatibleException {
    if (system.startsWith("Windows")) {
      Path real = real(directory);
      Path garbled = real.getFileSystem().getPath(garble(real.toString()));
      requireNoStrayFiles(real, garbled);
      if (choice == EngineChoice.NATIVE) {
        admitNative(real, garbled, spelling.of("leveldb_engine") + "=java");
      }
    }
  }

  /** A directory with a store of its own stays in use, whatever is left in the garbled one. */
  private static void requireNoStrayFiles(Path real, Path garbled) throws IncompatibleException {
    if (!real.equals(garbled)
        && Files.notExists(real.resolve("CURRENT"))
        && Files.exists(garbled.resolve("CURRENT"))) {
      throw new IncompatibleException(
          "LevelDB's native engine has garbled the path "
              + real
              + ", and has written that store's files to "
              + garbled
              + "; stop every program that uses the store, move all files from the directory that"
              + " has the file CURRENT into the other one, and start again");
    }
  }

  private static void admitNative(Path real, Path garbled, String remedy)
      throws IncompatibleException {
    if (!real.equals(garbled)) {
      throw new IncompatibleException(
          "on Windows, LevelDB's native engine would garble the path "
              + real
              + ", and write to "
              + garbled
              + "; use "
              + remedy);
    }
    if (!WARNED.getAndSet(true)) {
      LoggerFactory.getLogger(Platform.class)
          .warn(
              "On Windows, LevelDB's native engine does not flush its commits, so a power loss can"
                  + " lose acknowledged ones; use {}, which opens the same files",
              remedy);
    }
  }

  /** The path that an engine is given once the directory is made: links are resolved. */
  private static Path real(Path path) {
    try {
      return path.toRealPath();
    } catch (IOException e) {
      // Not made yet. Any other cause is reported by the attempt to make it.
      Path parent = path.getParent();
      return parent == null ? path : real(parent).resolve(path.getFileName());
    }
  }

  private String garble(String path) {
    ByteBuffer bytes = ByteBuffer.wrap(asJniPassesIt(path));
    CharBuffer read = CharBuffer.allocate(bytes.remaining());
    CharsetDecoder decoder = Charset.forName(codePage).newDecoder();
    while (decoder.decode(bytes, read, true).isError()) {
      read.put((char) (bytes.get() & 0xff)); // as Windows fills the gaps of its code pages
    }
    return read.flip().toString();
  }

  /** UTF-8, except that each half of a surrogate pair is encoded alone. */
  private static byte[] asJniPassesIt(String path) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    for (char c : path.toCharArray()) {
      bytes.writeBytes(
          Character.isSurrogate(c)
              ? new byte[] {
                (byte) 0xed, (byte) (0x80 | (c >> 6 & 0x3f)), (byte) (0x80 | (c & 0x3f))
              }
              : String.valueOf(c).getBytes(StandardCharsets.UTF_8));
    }
    return bytes.toByteArray();
  }
}
