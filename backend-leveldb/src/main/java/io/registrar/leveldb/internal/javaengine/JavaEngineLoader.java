package io.registrar.leveldb.internal.javaengine;

import com.google.common.base.Preconditions;
import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.iq80.leveldb.DB;
import org.iq80.leveldb.Options;
import org.jspecify.annotations.Nullable;

/**
 * [Internal] Loads a private copy of LevelDB's Java port, in which the classes of this package
 * replace some that it names. The application's own use of the port is not affected.
 *
 * <p>It only requires that the classes can be read as resources. This holds for jars, directories,
 * and the loaders of executable jars and application servers.
 *
 * @hidden
 */
public final class JavaEngineLoader extends ClassLoader {
  /** A property of a database: the name of a table whose bytes have changed, or null. */
  public static final String DAMAGED_TABLE = "registrar.damaged-table";

  private static final String PORT = "org.iq80.leveldb.";
  private static final String ORIGINAL = "org/iq80/leveldb/impl/Filename";
  private static final String REPLACEMENT = pathOf(JavaEngineFileNames.class);

  /** The copy's own name for the port's property, which the application may set too. */
  private static final String MAPS_FILES = "leveldb.mmap.registrar";

  private static final Map<String, String> REPLACEMENTS =
      Map.of(
          "leveldb.mmap",
          MAPS_FILES,
          ORIGINAL,
          REPLACEMENT,
          "org/iq80/leveldb/util/PureJavaCrc32C",
          pathOf(JavaEngineChecksum.class),
          "java/io/FileInputStream",
          pathOf(JavaEngineFiles.Input.class),
          "java/io/FileOutputStream",
          pathOf(JavaEngineFiles.Output.class),
          "java/io/RandomAccessFile",
          pathOf(JavaEngineFiles.Lockable.class));

  /**
   * What is replaced in one class only, also as the type of its fields. Not static, so that each
   * attempt to load a missing port says what is missing.
   */
  private final Map<String, Map<String, String>> replacementsByClass =
      Map.of(
          "org/iq80/leveldb/impl/DbImpl",
          Map.of(
              "java/util/concurrent/Executors",
              pathOf(JavaEngineCompactions.class),
              "java/util/concurrent/locks/ReentrantLock",
              pathOf(JavaEngineCompactions.PortLock.class),
              "java/util/concurrent/locks/Condition",
              pathOf(JavaEngineCompactions.Progress.class),
              "org/iq80/leveldb/impl/TableCache",
              pathOf(JavaEngineTables.class)),
          // Its buffer for compressed blocks is never used, and direct memory may be scarce.
          "org/iq80/leveldb/table/Table",
          Map.of("allocateDirect", "allocate"),
          "org/iq80/leveldb/impl/VersionSet",
          Map.of("java/util/concurrent/atomic/AtomicLong", pathOf(JavaEngineNumbers.class)));

  private final List<String> linkedToPort =
      Stream.of(
              JavaEngineDatabase.class,
              JavaEngineTable.class,
              JavaEngineTables.class,
              JavaEngineFileNames.class)
          .map(Class::getName)
          .toList();

  static {
    registerAsParallelCapable();
  }

  /** Null until the port has been loaded. */
  @GuardedBy("JavaEngineLoader.class")
  private static @Nullable Constructor<?> database;

  private JavaEngineLoader() {
    super("leveldb-port", JavaEngineLoader.class.getClassLoader());
  }

  /**
   * Loads the port, unless that was done. Touches no file of a store.
   *
   * @throws ReflectiveOperationException or a {@link LinkageError}, if the port or Guava is missing
   *     or too old
   * @throws SecurityException if a security manager forbids it
   */
  public static synchronized Constructor<?> load() throws ReflectiveOperationException {
    if (database == null) {
      // The JVM would miss it only in the middle of an opening. It came with Guava 20.
      Preconditions.class.getMethod("checkArgument", boolean.class, String.class, Object.class);
      // Read once, when the port's classes are loaded. Through a mapped file, a full disk is an
      // InternalError at some later access instead of an IOException.
      System.setProperty(MAPS_FILES, "false");
      Constructor<?> constructor =
          new JavaEngineLoader()
              .loadClass(JavaEngineDatabase.class.getName())
              .getDeclaredConstructor(Options.class, File.class, JavaEngineCompactions.class);
      constructor.setAccessible(true);
      database = constructor;
    }
    return database;
  }

  /** Opens or creates a database; fails as the port does. */
  public static DB open(Options options, File directory) throws IOException {
    return JavaEngineThread.call(
        () -> JavaEngineOpening.openOrRelease(directory, it -> construct(options, directory, it)));
  }

  private static DB construct(Options options, File directory, JavaEngineCompactions compactions)
      throws IOException {
    try {
      return (DB) load().newInstance(options, directory, compactions);
    } catch (InvocationTargetException e) {
      throw JavaEngineThread.rethrown(e);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("the classes of LevelDB's Java port are incompatible", e);
    }
  }

  @Override
  protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
    if (!isPortClass(name)) {
      return super.loadClass(name, resolve);
    }
    synchronized (getClassLoadingLock(name)) {
      Class<?> loaded = findLoadedClass(name);
      return loaded == null ? define(name) : loaded;
    }
  }

  /** The interfaces in the top-level package are shared with the parent loader. */
  private boolean isPortClass(String name) {
    return name.startsWith(PORT) && name.indexOf('.', PORT.length()) > 0
        || linkedToPort.contains(name);
  }

  private Class<?> define(String name) throws ClassNotFoundException {
    String path = name.replace('.', '/');
    try (InputStream found = getResourceAsStream(path + ".class")) {
      if (found == null) {
        throw new ClassNotFoundException(name + " is missing, or cannot be read as a resource");
      }
      byte[] code = found.readAllBytes();
      boolean names = path.equals(REPLACEMENT) || path.startsWith(ORIGINAL);
      byte[] linked = names ? code : withReplacements(code, replacementsIn(path));
      return defineClass(name, linked, 0, linked.length, getClass().getProtectionDomain());
    } catch (IOException e) {
      throw new ClassNotFoundException(name, e);
    }
  }

  private static String pathOf(Class<?> type) {
    return type.getName().replace('.', '/');
  }

  private Map<String, String> replacementsIn(String path) {
    Map<String, String> all = new HashMap<>(REPLACEMENTS);
    replacementsByClass
        .getOrDefault(path, Map.of())
        .forEach(
            (from, to) -> {
              all.put(from, to);
              all.put("L" + from + ";", "L" + to + ";");
              all.put("()L" + from + ";", "()L" + to + ";");
            });
    return all;
  }

  /** Redirects a class's calls to the replacements by rewriting its constant pool. */
  private static byte[] withReplacements(byte[] code, Map<String, String> replacements)
      throws IOException {
    ByteArrayOutputStream linked = new ByteArrayOutputStream(code.length + REPLACEMENT.length());
    try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(code));
        DataOutputStream out = new DataOutputStream(linked)) {
      out.writeLong(in.readLong()); // magic and version
      int constants = in.readUnsignedShort();
      out.writeShort(constants);
      for (int i = 1; i < constants; i++) {
        int tag = in.readUnsignedByte();
        out.writeByte(tag);
        switch (tag) {
          case 1 -> {
            String text = in.readUTF();
            out.writeUTF(replacements.getOrDefault(text, text));
          }
          case 5, 6 -> {
            out.writeLong(in.readLong());
            i++; // a long or a double counts twice
          }
          case 7, 8, 16, 19, 20 -> out.writeShort(in.readUnsignedShort());
          case 15 -> out.write(in.readNBytes(3));
          default -> out.writeInt(in.readInt());
        }
      }
      in.transferTo(out);
    }
    return linked.toByteArray();
  }
}
