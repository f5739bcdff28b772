package io.registrar.leveldb.internal.javaengine;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.registrar.internal.base.message.Causes;
import java.io.Closeable;
import java.io.File;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Field;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.iq80.leveldb.CompressionType;
import org.iq80.leveldb.DB;
import org.iq80.leveldb.Options;
import org.iq80.leveldb.WriteOptions;
import org.iq80.leveldb.impl.FileMetaData;
import org.iq80.leveldb.impl.InternalKey;
import org.iq80.leveldb.impl.ValueType;
import org.iq80.leveldb.table.BytewiseComparator;
import org.iq80.leveldb.util.Slices;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What the Java port does when a file fails. Unmended, it hangs in some of these tests. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class JavaEngineFailureTest {
  private static final int BUFFER_BYTES = 16 << 10;

  @TempDir private Path directory;
  private int acknowledged;

  @Test
  void aFailedManifestEndsAllWritesAndCompactions() throws Exception {
    try (DB database = open()) {
      ((Closeable) field(database, "versions", "descriptorLog", "fileChannel", "out")).close();
      Throwable failure = writeUntilRefused(database);
      assertThat(Causes.find(failure, UncheckedIOException.class).orElseThrow())
          .hasMessageContaining("MANIFEST-");
    }
    assertThat(tables()).as("one attempt, whose table the manifest may name").hasSize(1);
    assertThatNothingIsLost();
  }

  @Test
  void aTableThatCannotBeCreatedIsNotTriedAgain() throws Exception {
    try (DB database = open()) {
      // The open log has number 3, and the next one 4.
      Path obstacle = directory.resolve("000005.sst");
      Files.createDirectory(obstacle);
      assertThat(Causes.describe(writeUntilRefused(database))).contains(obstacle.toString());
    }
    assertThat(tables()).isEmpty();
    assertThatNothingIsLost();
  }

  @Test
  void aFailedCompactionLeavesNoFileOpen() throws Exception {
    var compactions = new JavaEngineCompactions();
    var output = new CompletableFuture<FileChannel>();
    compactions.begin(() -> Optional.of(new RuntimeException()).filter(any -> output.isDone()));
    File table = directory.resolve("000005.sst").toFile();
    ExecutorService executor = compactions.executor(Executors.defaultThreadFactory());
    executor.submit(() -> output.complete(new JavaEngineFiles.Output(table).getChannel())).get();
    executor.shutdown();
    assertThat(executor.awaitTermination(1, TimeUnit.MINUTES)).isTrue();
    assertThat(output.get().isOpen()).isFalse();
  }

  @Test
  void aFailedReadOfALogIsNotItsEnd() throws Exception {
    Path log = Files.createFile(directory.resolve("000003.log"));
    FileChannel channel;
    try (var input = new JavaEngineFiles.Input(log.toFile())) {
      channel = input.getChannel();
    }
    assertThatThrownBy(() -> channel.read(ByteBuffer.allocate(1)))
        .isInstanceOf(UncheckedIOException.class)
        .hasMessageContaining(log.toString());
  }

  @Test
  void aFailedListingIsNotAnEmptyOne() {
    assertThatThrownBy(() -> JavaEngineFileNames.listFiles(directory.resolve("gone").toFile()))
        .isInstanceOf(UncheckedIOException.class);
  }

  @Test
  void anExistingStoreGetsNoFirstManifest() throws Exception {
    open().close();
    File first = directory.resolve("MANIFEST-000001").toFile();
    assertThatThrownBy(() -> new JavaEngineFiles.Output(first).close())
        .isInstanceOf(FileNotFoundException.class)
        .hasMessageContaining("CURRENT");
  }

  @Test
  void aNewTableWithoutASizeIsNotDropped() throws Exception {
    try (DB database = open()) {
      assertThat(field(database, "tableCache").getClass().getName())
          .isEqualTo(JavaEngineTables.class.getName());
    }
    InternalKey any = new InternalKey(Slices.allocate(1), 1, ValueType.VALUE);
    JavaEngineOpening.Construction showsAnEmptyTable =
        compactions -> {
          new JavaEngineTables(directory.toFile(), 1, new BytewiseComparator(), true)
              .newIterator(new FileMetaData(5, 0, any, any));
          return open();
        };
    assertThatThrownBy(() -> JavaEngineOpening.openOrRelease(directory.toFile(), showsAnEmptyTable))
        .hasMessageContaining("000005.sst: its size could not be read");
  }

  private DB open() throws IOException {
    Options options =
        new Options().compressionType(CompressionType.NONE).writeBufferSize(BUFFER_BYTES);
    return JavaEngineLoader.open(options, directory.toFile());
  }

  private Throwable writeUntilRefused(DB database) {
    return catchThrowable(
        () -> {
          for (; acknowledged < 100; acknowledged++) {
            database.put(key(acknowledged), new byte[BUFFER_BYTES], new WriteOptions());
          }
        });
  }

  private void assertThatNothingIsLost() throws IOException {
    try (DB database = open()) {
      for (int i = 0; i < acknowledged; i++) {
        assertThat(database.get(key(i))).hasSize(BUFFER_BYTES);
      }
    }
  }

  private static byte[] key(int number) {
    return ("key" + number).getBytes(UTF_8);
  }

  private List<Path> tables() throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return files.filter(it -> it.toString().endsWith(".sst")).sorted().toList();
    }
  }

  private static Object field(DB database, String... names) throws ReflectiveOperationException {
    Object found = database;
    for (String name : names) {
      Class<?> type = found instanceof DB ? found.getClass().getSuperclass() : found.getClass();
      Field field = type.getDeclaredField(name);
      field.setAccessible(true);
      found = field.get(found);
    }
    return found;
  }
}
