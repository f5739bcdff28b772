package io.registrar.release;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.Outcome;
import io.registrar.Principal;
import io.registrar.Registrar;
import io.registrar.RegistrarOptions;
import io.registrar.Witness;
import io.registrar.operation.AdmitAgent;
import io.registrar.operation.MarkAgentGone;
import io.registrar.operation.RemoveAgent;
import io.registrar.record.Agent;
import io.registrar.record.AgentInfo;
import io.registrar.record.AuditEntry;
import io.registrar.record.MasterInfo;
import io.registrar.record.RecordType;
import io.registrar.record.Registry;
import io.registrar.spi.RecordKey;
import io.registrar.spi.RegistryName;
import io.registrar.spi.Snapshot;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageCatalog;
import io.registrar.spi.StorageProvider;
import io.registrar.spi.StorageSettings;
import io.registrar.spi.StoredRecord;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What every store of an earlier release is put through: all records are there to the byte, they
 * can be read, written on, and are there again after another opening.
 */
public final class OpenedRegistry {
  private static final Duration PATIENCE = Duration.ofSeconds(60);
  private static final String UNKNOWN_FIELDS =
      "\"rack\":{\"row\":7,\"unit\":{\"u\":1}},\"tags\":[\"x\",\"y\"]";

  /** The job of the earlier program had more fields, here and in its steps. */
  record Job(String name, List<Step> steps) {}

  record Step(String command, int retries) {}

  private static final RecordType<Job> JOB = RecordType.json("job", Job.class, Job::name);

  private final Release release;
  private final long epoch;
  private final List<StoredRecord> records;

  /** A store that the release has led twice. */
  OpenedRegistry(Release release) throws IOException {
    this(release, 2, release.records());
  }

  OpenedRegistry(Release release, long epoch, List<StoredRecord> records) {
    this.release = release;
    this.epoch = epoch;
    this.records = records;
  }

  /**
   * Goes through all of it.
   *
   * @param provider the storage's name
   * @param home the work directory, in which the earlier release left its witness
   * @param options the storage's options
   */
  void check(String provider, Path home, Map<String, String> options) throws Exception {
    try (Storage storage = open(provider, home, options)) {
      check(storage, Witness.in(home, provider));
    }
    try (Storage storage = open(provider, home, options)) {
      checkAgain(storage, Witness.in(home, provider));
    }
  }

  public static Storage open(String name, Path home, Map<String, String> options) throws Exception {
    StorageProvider provider = StorageCatalog.discover().named(name);
    return provider.open(
        StorageSettings.read(provider, RegistryName.DEFAULT, home, options), PATIENCE);
  }

  void check(Storage storage, Witness witness) throws Exception {
    assertThat(read(storage)).containsExactlyInAnyOrderElementsOf(records);
    try (Registrar registrar = lead(storage, witness)) {
      Registry registry = registrar.registry();
      assertThat(registry.epoch()).isEqualTo(epoch + 1);
      for (RecordType<?> type : RegistrarOptions.BUILT_IN) {
        if (type == AuditEntry.DECISION && release == Release.FIRST) {
          continue; // the first release had none
        }
        assertThat(registry.all(type)).as(type.kind()).isNotEmpty().doesNotContainNull();
      }
      assertThat(registry.get(JOB, "nightly"))
          .contains(new Job("nightly", List.of(new Step("run", 3))));
      change(registrar);
    }
  }

  private static void change(Registrar registrar) throws Exception {
    apply(registrar, new AdmitAgent("new", new AgentInfo("host-new", 5051, Map.of(), Map.of())));
    apply(registrar, new RemoveAgent("日本語"));
    apply(registrar, new MarkAgentGone("later", Instant.EPOCH));
    apply(
        registrar,
        edit -> {
          edit.put(JOB, new Job("nightly", List.of(new Step("run", 4))));
          return "";
        });
  }

  void checkAgain(Storage storage, Witness witness) throws Exception {
    Map<RecordKey, StoredRecord> now = new HashMap<>();
    read(storage).forEach(stored -> now.put(stored.key(), stored));
    assertThat(text(now.get(Agent.TYPE.key("later")))).contains("GONE", UNKNOWN_FIELDS);
    assertThat(text(now.get(JOB.key("nightly"))))
        .contains("\"retries\":4", "\"shell\":\"bash\"", "\"limit\":\"PT1H\"");
    assertThat(now).containsKey(Agent.TYPE.key("new")).doesNotContainKey(Agent.TYPE.key("日本語"));
    List<RecordKey> changed =
        List.of(
            Agent.TYPE.key("later"),
            Agent.TYPE.key("日本語"),
            JOB.key("nightly"),
            MasterInfo.TYPE.key(MasterInfo.LEADING));
    assertThat(now.values())
        .containsAll(records.stream().filter(record -> !changed.contains(record.key())).toList());
    try (Registrar registrar = lead(storage, witness)) {
      assertThat(registrar.registry().epoch()).isEqualTo(epoch + 2);
      apply(registrar, new RemoveAgent("new"));
    }
  }

  static Registrar lead(Storage storage, Witness witness) throws Exception {
    return Registrar.recover(
        storage,
        RegistrarOptions.leading(new MasterInfo("today", "", "", ""))
            .types(List.of(JOB))
            .witness(witness)
            .storeTimeout(PATIENCE)
            .build());
  }

  private static <R> void apply(Registrar registrar, io.registrar.Operation<R> operation)
      throws Exception {
    assertThat(registrar.applyAndWait(operation, Principal.MASTER))
        .isInstanceOf(Outcome.Applied.class);
  }

  public static List<StoredRecord> read(Storage storage) throws Exception {
    List<StoredRecord> records = new java.util.ArrayList<>();
    try (Snapshot snapshot = storage.read(PATIENCE)) {
      for (Optional<StoredRecord> next = snapshot.next();
          next.isPresent();
          next = snapshot.next()) {
        records.add(next.get());
      }
    }
    return records;
  }

  private static String text(StoredRecord stored) {
    return new String(stored.value(), StandardCharsets.UTF_8);
  }
}
