import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.registrar.Operation;
import io.registrar.Outcome;
import io.registrar.Principal;
import io.registrar.Registrar;
import io.registrar.RegistrarOptions;
import io.registrar.Witness;
import io.registrar.operation.AdmitAgent;
import io.registrar.operation.AdmitFramework;
import io.registrar.operation.AdmitResourceProvider;
import io.registrar.operation.DeactivateAgent;
import io.registrar.operation.DrainAgent;
import io.registrar.operation.MarkAgentDrained;
import io.registrar.operation.MarkAgentGone;
import io.registrar.operation.MarkAgentUnreachable;
import io.registrar.operation.RemoveResourceProvider;
import io.registrar.operation.Reserve;
import io.registrar.operation.StartMaintenance;
import io.registrar.operation.UpdateMaintenanceSchedule;
import io.registrar.operation.UpdateQuota;
import io.registrar.operation.UpdateWeights;
import io.registrar.record.AgentInfo;
import io.registrar.record.Codec;
import io.registrar.record.Framework;
import io.registrar.record.MachineId;
import io.registrar.record.MaintenanceSchedule;
import io.registrar.record.MaintenanceWindow;
import io.registrar.record.MasterInfo;
import io.registrar.record.Quota;
import io.registrar.record.RecordType;
import io.registrar.record.Reservation;
import io.registrar.record.Unavailability;
import io.registrar.record.Weight;
import io.registrar.spi.RegistryName;
import io.registrar.spi.Snapshot;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageCatalog;
import io.registrar.spi.StorageProvider;
import io.registrar.spi.StorageSettings;
import io.registrar.spi.StoredRecord;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Writes the same registry into a storage of any kind, with the release on the class path; and
 * lists its records. Compiled against that release's public API alone.
 *
 * <p>{@code WriteStores STORAGE RECORDS_FILE WORK_DIR[,WORK_DIR...] [OPTION=VALUE]...}: several
 * work directories are those of the members of one replicated log.
 */
final class WriteStores {
  private static final Duration PATIENCE = Duration.ofSeconds(60);
  private static final Instant THEN = Instant.parse("2026-12-01T08:30:00.123456Z");
  private static final Principal OPERATOR = new Principal("Zoë O'Neill <zoe@example.org>");

  /** What a later release could make of an agent: fields that this one does not know. */
  record LaterAgent(
      String id,
      String hostname,
      int port,
      String state,
      Map<String, Object> rack,
      List<String> tags) {}

  /** A record type of an embedding master. */
  record Job(String name, List<Step> steps, Optional<Duration> limit) {}

  record Step(String command, int retries, String shell) {}

  record Blob(String name, byte[] bytes) {}

  private static final RecordType<Job> JOB = RecordType.json("job", Job.class, Job::name);
  private static final RecordType<Blob> BLOB =
      RecordType.of(
          "blob",
          new Codec<>() {
            @Override
            public Blob decode(byte[] bytes) {
              return new Blob(new String(bytes, 1, bytes[0], UTF_8), bytes);
            }

            @Override
            public byte[] encode(Blob value, byte[] previous) {
              return value.bytes();
            }
          },
          Blob::name);

  public static void main(String[] arguments) throws Exception {
    StorageProvider provider = StorageCatalog.discover().named(arguments[0]);
    Map<String, String> options = new HashMap<>();
    for (int i = 3; i < arguments.length; i++) {
      String[] option = arguments[i].split("=", 2);
      options.put(option[0], option[1]);
    }
    List<Path> homes = new ArrayList<>();
    for (String directory : arguments[2].split(",")) {
      homes.add(Files.createDirectories(Path.of(directory)));
    }
    Witness witness = Witness.in(homes.get(0), provider.name());
    // Opened twice: LevelDB makes a table of what it finds, and each member of a log starts again.
    try (Members members = Members.open(provider, homes, options);
        Registrar registrar = lead(members.first(), witness, "master-1")) {
      before(registrar);
      churn(registrar, members.first());
    }
    try (Members members = Members.open(provider, homes, options)) {
      try (Registrar registrar = lead(members.first(), witness, "master-2")) {
        after(registrar);
      }
      list(members.first(), Path.of(arguments[1]));
    }
  }

  /** The storages of one registry: several, where they are members of one log. */
  record Members(List<Storage> storages) implements AutoCloseable {
    static Members open(StorageProvider provider, List<Path> homes, Map<String, String> options)
        throws Exception {
      Members opened = new Members(new ArrayList<>());
      for (Path home : homes) {
        Map<String, String> own = new HashMap<>(options);
        if (options.containsKey("log_members")) {
          own.put("log_replica_id", "" + (opened.storages.size() + 1));
        }
        StorageSettings settings = StorageSettings.read(provider, RegistryName.DEFAULT, home, own);
        opened.storages.add(provider.open(settings, PATIENCE));
      }
      return opened;
    }

    Storage first() {
      return storages.get(0);
    }

    @Override
    public void close() {
      storages.forEach(Storage::close);
    }
  }

  private static Registrar lead(Storage storage, Witness witness, String master) throws Exception {
    return Registrar.recover(
        storage,
        RegistrarOptions.leading(new MasterInfo(master, "host-1", "http://host-1:5050", "0.1.0"))
            .types(List.of(JOB, BLOB))
            .clock(Clock.fixed(THEN, ZoneOffset.UTC))
            .witness(witness)
            .storeTimeout(PATIENCE)
            .build());
  }

  private static void before(Registrar registrar) throws Exception {
    List<String> odd =
        List.of(
            "a1",
            "with space",
            "slash/es//",
            "..",
            "%2F",
            "ä ö ü ß",
            "日本語",
            "\u0661\u0662\u0663",
            "🚀",
            "tab\tand\nline",
            "'; drop table x; --",
            "Aa",
            "aA",
            "x".repeat(512));
    for (String id : odd) {
      apply(registrar, new AdmitAgent(id, info("host-" + odd.indexOf(id))));
    }
    for (String id : List.of("unreachable", "gone", "inactive", "draining", "drained", "back")) {
      apply(registrar, new AdmitAgent(id, info("host-" + id)));
    }
    apply(registrar, new MarkAgentUnreachable("unreachable", THEN.minusSeconds(90)));
    apply(registrar, new MarkAgentGone("gone", THEN.minusMillis(1)));
    apply(registrar, new DeactivateAgent("inactive"));
    apply(
        registrar,
        new DrainAgent("draining", Optional.of(Duration.ofMinutes(10)), DrainAgent.Then.MARK_GONE));
    apply(registrar, new DrainAgent("drained", Optional.empty(), DrainAgent.Then.KEEP));
    apply(registrar, new MarkAgentDrained("drained"));
    apply(
        registrar,
        new AdmitFramework(
            new Framework(
                "f1",
                "spark",
                "hadoop",
                List.of("analytics", "batch/night"),
                List.of("MULTI_ROLE"),
                Optional.of(Duration.ofDays(7)),
                Map.of("team", "data"))));
    apply(
        registrar,
        new AdmitFramework(new Framework("f2", "bare", null, null, null, Optional.empty(), null)));
    apply(registrar, new AdmitResourceProvider("rp1", "org.example.rp.disk", "disks"));
    apply(registrar, new AdmitResourceProvider("rp2", "org.example.rp.gpu", "gpus"));
    apply(registrar, new RemoveResourceProvider("rp2"));
    apply(
        registrar,
        new UpdateWeights(List.of(new Weight("analytics", 2.5), new Weight("batch/night", 1e-3))));
  }

  private static void after(Registrar registrar) throws Exception {
    apply(
        registrar,
        new UpdateQuota(
            List.of(
                new Quota("analytics", Map.of("cpus", 8.0), Map.of("cpus", 16.0)),
                new Quota("batch/night", Map.of(), Map.of("gpus", 0.0)))));
    apply(
        registrar,
        new Reserve(
            new Reservation("a1", "analytics", Map.of("cpus", 1.5), Map.of("why", "test"))));
    apply(
        registrar,
        new UpdateMaintenanceSchedule(
            new MaintenanceSchedule(
                "racks",
                List.of(
                    new MaintenanceWindow(
                        List.of(
                            MachineId.named("Rack-1"),
                            new MachineId(Optional.empty(), Optional.of("10.0.0.7"))),
                        new Unavailability(
                            THEN.plusSeconds(3600), Optional.of(Duration.ofHours(2)))),
                    new MaintenanceWindow(
                        List.of(new MachineId(Optional.of("rack-2"), Optional.of("fe80::1"))),
                        new Unavailability(THEN, Optional.empty()))))));
    apply(registrar, new StartMaintenance(List.of(MachineId.named("rack-1"))));
    apply(
        registrar,
        edit -> {
          edit.put(
              JOB,
              new Job(
                  "nightly",
                  List.of(new Step("run", 3, "bash")),
                  Optional.of(Duration.ofHours(1))));
          byte[] all = new byte[257];
          for (int i = 1; i < all.length; i++) {
            all[i] = (byte) (i - 1);
          }
          all[0] = 4;
          all[1] = 'd';
          all[2] = 'a';
          all[3] = 't';
          all[4] = 'a';
          edit.put(BLOB, new Blob("data", all));
          edit.put(
              RecordType.json("agent", LaterAgent.class, LaterAgent::id),
              new LaterAgent(
                  "later",
                  "host-later",
                  5051,
                  "REGISTERED",
                  Map.of("row", 7, "unit", Map.of("u", 1)),
                  List.of("x", "y")));
          edit.put(
              RecordType.json("invention", Weight.class, Weight::role),
              new Weight("unknown-kind", 1));
          return "";
        });
  }

  /** So much that a log is cut, and LevelDB has tables. */
  private static void churn(Registrar registrar, Storage storage) throws Exception {
    String padding = "to be replaced, ".repeat(12_000);
    for (int i = 0; i < 48; i++) {
      int retries = i;
      apply(
          registrar,
          edit -> {
            edit.put(
                JOB,
                new Job("filler", List.of(new Step(padding, retries, "sh")), Optional.empty()));
            return "";
          });
    }
    apply(
        registrar,
        edit -> {
          edit.remove(JOB, "filler");
          return "";
        });
    long end = System.nanoTime() + PATIENCE.toNanos();
    while (storage.gauges().getOrDefault("log_begin", 2L) <= 1) {
      if (System.nanoTime() > end) {
        throw new IllegalStateException("the log was not cut: " + storage.gauges());
      }
      TimeUnit.MILLISECONDS.sleep(100);
    }
  }

  private static AgentInfo info(String host) {
    return new AgentInfo(
        host,
        5051,
        Map.of("rack", "r-1", "os", "Linux"),
        Map.of("cpus", 8.0, "mem", 16384.0, "disk", 0.1));
  }

  private static <R> void apply(Registrar registrar, Operation<R> operation) throws Exception {
    Outcome<R> outcome = registrar.apply(operation, OPERATOR).get(60, TimeUnit.SECONDS);
    if (outcome instanceof Outcome.Refused<R> refused) {
      throw new IllegalStateException(operation + " was refused: " + refused);
    }
  }

  /**
   * Every record, a JSON array of kind, id and value a line: text, or Base64 of what is no text.
   */
  private static void list(Storage storage, Path file) throws Exception {
    List<String> lines = new ArrayList<>();
    ObjectMapper json = new ObjectMapper();
    try (Snapshot snapshot = storage.read(PATIENCE)) {
      for (Optional<StoredRecord> next = snapshot.next();
          next.isPresent();
          next = snapshot.next()) {
        byte[] value = next.get().value();
        List<String> line =
            new ArrayList<>(List.of(next.get().key().kind(), next.get().key().id()));
        try {
          line.add(UTF_8.newDecoder().decode(ByteBuffer.wrap(value)).toString());
        } catch (CharacterCodingException e) {
          line.add("");
          line.add(Base64.getEncoder().encodeToString(value));
        }
        lines.add(json.writeValueAsString(line));
      }
    }
    lines.sort(null);
    if (Files.exists(file) && !Files.readAllLines(file).equals(lines)) {
      Path other = file.resolveSibling(file.getFileName() + ".other");
      Files.write(other, lines);
      throw new IllegalStateException("these records differ from " + file + "; see " + other);
    }
    Files.write(file, lines);
  }
}
