package io.registrar.snapshot;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.jimfs.Configuration;
import com.google.common.jimfs.Jimfs;
import io.registrar.Principal;
import io.registrar.Progress;
import io.registrar.Registrar;
import io.registrar.RegistrarOptions;
import io.registrar.internal.base.value.Sha256;
import io.registrar.memory.InMemoryStorage;
import io.registrar.operation.AdmitAgent;
import io.registrar.record.AgentInfo;
import io.registrar.record.MasterInfo;
import io.registrar.spi.Batch;
import io.registrar.spi.DamagedException;
import io.registrar.spi.Floor;
import io.registrar.spi.Header;
import io.registrar.spi.IncompatibleException;
import io.registrar.spi.RecordKey;
import io.registrar.spi.Snapshot;
import io.registrar.spi.StorageException;
import io.registrar.spi.StorageSession;
import io.registrar.spi.StoredRecord;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.FileSystem;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

class SnapshotFileTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  @TempDir private Path directory;
  private final InMemoryStorage storage = new InMemoryStorage();
  @AutoClose private Registrar registrar;

  @BeforeEach
  void lead() throws Exception {
    registrar =
        Registrar.recover(
            storage, RegistrarOptions.leading(new MasterInfo("m", "h", "", "1")).build());
    for (String id : List.of("a1", "a/2", "Zoë \"3\"\n\u2028\uD83D\uDE00")) {
      AgentInfo info = new AgentInfo("höst\u2028", 5051, Map.of("rack", "r1"), Map.of());
      registrar.applyAndWait(new AdmitAgent(id, info), Principal.MASTER).result();
    }
  }

  private Path file() {
    return directory.resolve("registry.snapshot");
  }

  private static List<StoredRecord> records(Snapshot snapshot) throws StorageException {
    List<StoredRecord> records = new ArrayList<>();
    for (Optional<StoredRecord> next = snapshot.next(); next.isPresent(); next = snapshot.next()) {
      records.add(next.get());
    }
    records.sort((a, b) -> a.key().compareTo(b.key()));
    return records;
  }

  @Test
  void snapshotsOfStorageAndRegistrarRoundTrip() throws Exception {
    for (Snapshot source : List.of(registrar.snapshot(), storage.read(TIMEOUT))) {
      SnapshotHeader saved = SnapshotFile.save(source, file(), Progress.NONE);
      assertThat(saved.records()).isEqualTo(registrar.registry().size());
      try (SnapshotReader read = SnapshotFile.open(file())) {
        assertThat(read.describedAs()).isEqualTo(saved);
        assertThat(read.version()).isEqualTo(registrar.registry().version());
        assertThat(read.epoch()).isEqualTo(registrar.registry().epoch());
        assertThat(read.header()).isEqualTo(storage.read(TIMEOUT).header());
        assertThat(records(read)).isEqualTo(registrar.registry().stored().toList());
      }
    }
  }

  /**
   * An embedder's codec may write anything, and the last record of a line what looks like its end.
   */
  @Test
  void everyValueComesBackByteForByte() {
    List<byte[]> values =
        new ArrayList<>(
            List.of(
                new byte[0],
                new byte[] {'\n'},
                new byte[] {(byte) 0xEF, (byte) 0xBB, (byte) 0xBF, '1'},
                new byte[] {'"', (byte) 0xC0, (byte) 0x80, '"'},
                new byte[] {'1', 0, '2', 0},
                new byte[300_000]));
    Stream.of(
            "{}",
            " {\"a\" : 1.0e+3 }\t",
            "1 2",
            "{} {}",
            "{\"a\":1}\n",
            "\"\\n}\"",
            "}",
            "nul",
            "\"é\uD83D\uDE00\"",
            "{\"end\":1}")
        .forEach(text -> values.add(text.getBytes(UTF_8)));
    for (byte[] value : values) {
      StoredRecord record = new StoredRecord(new RecordKey("my-kind", "i\"\\\n/é"), value);
      byte[] line = RecordLine.write(record);
      assertThat(line).endsWith('\n').containsOnlyOnce('\n');
      assertThat(RecordLine.read(Arrays.copyOf(line, line.length - 1))).isEqualTo(record);
    }
  }

  @Test
  void aPersonCanReadIt() throws Exception {
    SnapshotFile.save(registrar.snapshot(), file(), Progress.NONE);
    List<String> lines = new String(unpacked(), UTF_8).lines().toList();
    assertThat(lines.get(0)).startsWith("{\"registrar-snapshot\":1,\"registry\":\"");
    assertThat(lines.get(1))
        .startsWith("{\"kind\":\"agent\",\"id\":\"Zoë \\\"3\\\"\\n")
        .contains("\"json\":{\"id\":");
    assertThat(lines.get(lines.size() - 1)).startsWith("{\"end\":" + (lines.size() - 2) + ",");
  }

  /** A bit in the head of the archive may say when it was packed: then nothing of it is changed. */
  @Test
  void flippedByteIsDetectedAnywhere() throws Exception {
    SnapshotFile.save(registrar.snapshot(), file(), Progress.NONE);
    List<StoredRecord> whole = registrar.registry().stored().toList();
    byte[] bytes = Files.readAllBytes(file());
    int refused = 0;
    for (int at = 0; at < bytes.length; at++) {
      byte[] damaged = bytes.clone();
      damaged[at] ^= 0x10;
      Files.write(file(), damaged);
      try (SnapshotReader read = SnapshotFile.open(file())) {
        assertThat(records(read)).isEqualTo(whole);
      } catch (DamagedException | IncompatibleException e) {
        assertThat(e).hasMessageContaining(file().toString());
        refused++;
      }
    }
    assertThat(refused).isGreaterThan(bytes.length - 10);
  }

  @Test
  void truncationIsDetectedEvenAfterRecompression() throws Exception {
    SnapshotFile.save(registrar.snapshot(), file(), Progress.NONE);
    byte[] packed = Files.readAllBytes(file());
    byte[] lines = unpacked();
    for (int length = 0; length < packed.length; length += 7) {
      Files.write(file(), Arrays.copyOf(packed, length));
      assertRefused("");
    }
    for (int length = 0; length < lines.length; length += 13) {
      pack(Arrays.copyOf(lines, length));
      assertRefused("");
    }
    pack(Arrays.copyOf(lines, new String(lines, UTF_8).indexOf("{\"end\"")));
    assertRefused("its trailer is missing");
  }

  @Test
  void changedLineIsDetectedByTheDigests() throws Exception {
    SnapshotFile.save(registrar.snapshot(), file(), Progress.NONE);
    String lines = new String(unpacked(), UTF_8);
    pack(lines.replace("\"rack\":\"r1\"", "\"rack\":\"r2\"").getBytes(UTF_8));
    assertRefused("is damaged");
    pack(lines.replace("\"epoch\":1,", "\"epoch\":2,").getBytes(UTF_8));
    assertRefused("SHA-256");
    pack((lines + "more\n").getBytes(UTF_8));
    assertRefused("data follows its trailer");
  }

  @Test
  void aFileWithFewerRecordsThanItDeclaresIsRefusedDespiteItsChecksum() throws Exception {
    SnapshotFile.save(registrar.snapshot(), file(), Progress.NONE);
    String lines = new String(unpacked(), UTF_8);
    String declaringMore = lines.replaceFirst("\"records\":", "\"records\":1");

    pack(declaringMore.replace(checksum(lines), checksum(declaringMore)).getBytes(UTF_8));

    assertRefused("it declares 1" + registrar.registry().size() + " records");
  }

  private static String checksum(String lines) {
    byte[] beforeTrailer = lines.substring(0, lines.indexOf("{\"end\"")).getBytes(UTF_8);
    return HexFormat.of().formatHex(Sha256.newDigest().digest(beforeTrailer));
  }

  @Test
  void foreignOrNewerFileIsReported() throws Exception {
    Files.writeString(file(), "hello");
    assertRefused("not compressed by gzip");
    pack("{\"hello\":1}\n".getBytes(UTF_8));
    assertRefused("is not a snapshot");
    pack("{\"registrar-snapshot\":2,\"registry\":{\"new\":1}}\n".getBytes(UTF_8));
    assertRefused("format 2, and this program reads format 1");
    assertThatThrownBy(() -> SnapshotFile.open(directory.resolve("none")))
        .hasMessageContaining("none cannot be read");
  }

  /** One that broke off, for whatever reason, leaves the earlier file as it was, and no other. */
  @Test
  void fileIsWrittenAtomically() throws Exception {
    SnapshotFile.save(registrar.snapshot(), file(), Progress.NONE);
    byte[] before = Files.readAllBytes(file());
    try (StorageSession session = storage.acquire("tamperer", Floor.NONE, TIMEOUT)) {
      Header header = session.snapshot().header();
      session.snapshot().close();
      RecordKey key = new RecordKey("agent", "forged");
      session.commit(Batch.of(header).put(key, new byte[0]).build(), TIMEOUT);
    }
    assertThatThrownBy(() -> SnapshotFile.save(storage.read(TIMEOUT), file(), Progress.NONE))
        .isInstanceOf(DamagedException.class)
        .hasMessageContaining("the registry is damaged");
    InputStream half = new ByteArrayInputStream(Arrays.copyOf(before, before.length / 2));
    assertThatThrownBy(() -> SnapshotFile.receive(half, file(), Progress.NONE))
        .isInstanceOf(DamagedException.class)
        .hasMessageContaining("the received data is truncated");
    assertThat(Files.readAllBytes(file())).isEqualTo(before);
    try (Stream<Path> files = Files.list(directory)) {
      assertThat(files).containsExactly(file());
    }
    SnapshotFile.receive(new ByteArrayInputStream(before), file(), Progress.NONE);
    assertThat(Files.readAllBytes(file())).isEqualTo(before);
  }

  @Test
  void aDiskThatIsFullIsNamedAsSuch() throws Exception {
    OutputStream full =
        new OutputStream() {
          @Override
          public void write(int one) throws IOException {
            throw new IOException("No space left on device");
          }
        };
    assertThatThrownBy(() -> SnapshotFile.write(registrar.snapshot(), full, Progress.NONE))
        .isInstanceOf(IOException.class)
        .hasMessage("No space left on device");
  }

  @Test
  void aDiskThatIsFullIsNotBlamedOnTheReceivedData() throws Exception {
    byte[] noise = new byte[1 << 18]; // beyond the buffers, so that the disk fails during the read
    new Random(1).nextBytes(noise);
    ByteArrayOutputStream sent = new ByteArrayOutputStream();
    try (OutputStream out = new GZIPOutputStream(sent)) {
      out.write(noise);
    }
    Configuration small =
        Configuration.unix().toBuilder().setAttributeViews("posix").setMaxSize(8192).build();
    try (FileSystem disk = Jimfs.newFileSystem(small)) {
      InputStream in = new ByteArrayInputStream(sent.toByteArray());
      assertThatThrownBy(() -> SnapshotFile.receive(in, disk.getPath("saved"), Progress.NONE))
          .isExactlyInstanceOf(IOException.class)
          .hasMessage("out of disk space");
    }
  }

  @Test
  void aLinkIsFollowedEvenToAFileThatIsMissing() throws Exception {
    Path link = Files.createSymbolicLink(directory.resolve("latest"), file().getFileName());
    for (int save = 0; save < 2; save++) {
      SnapshotHeader saved = SnapshotFile.save(registrar.snapshot(), link, Progress.NONE);
      assertThat(link).isSymbolicLink();
      assertThat(SnapshotFile.verify(file(), Progress.NONE)).isEqualTo(saved);
    }
    Path loop = Files.createSymbolicLink(directory.resolve("loop"), Path.of("loop"));
    assertThatThrownBy(() -> SnapshotFile.save(registrar.snapshot(), loop, Progress.NONE))
        .isInstanceOf(IOException.class);
  }

  @Test
  @Timeout(value = 30, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  void aPipeCarriesIt() throws Exception {
    assertThat(new ProcessBuilder("mkfifo", file().toString()).start().waitFor()).isZero();
    FutureTask<SnapshotHeader> read =
        new FutureTask<>(() -> SnapshotFile.verify(file(), Progress.NONE));
    new Thread(read).start();
    SnapshotHeader saved = SnapshotFile.save(registrar.snapshot(), file(), Progress.NONE);
    assertThat(Files.isRegularFile(file())).isFalse();
    assertThat(read.get()).isEqualTo(saved);
  }

  @Test
  void anEmptyStorageIsNoRegistry() {
    assertThatThrownBy(
            () -> SnapshotFile.save(new InMemoryStorage().read(TIMEOUT), file(), Progress.NONE))
        .isInstanceOf(IncompatibleException.class)
        .hasMessageContaining("nothing was ever written there");
    assertThat(file()).doesNotExist();
  }

  private void assertRefused(String why) {
    assertThatThrownBy(() -> SnapshotFile.verify(file(), Progress.NONE))
        .isInstanceOfAny(DamagedException.class, IncompatibleException.class)
        .hasMessageContaining(file().toString())
        .hasMessageContaining(why);
  }

  private byte[] unpacked() throws IOException {
    try (InputStream in = new GZIPInputStream(Files.newInputStream(file()))) {
      return in.readAllBytes();
    }
  }

  private void pack(byte[] lines) throws IOException {
    ByteArrayOutputStream packed = new ByteArrayOutputStream();
    try (GZIPOutputStream out = new GZIPOutputStream(packed)) {
      out.write(lines);
    }
    Files.write(file(), packed.toByteArray());
  }
}
