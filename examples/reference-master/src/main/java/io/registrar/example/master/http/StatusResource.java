package io.registrar.example.master.http;

import com.fasterxml.jackson.core.JsonGenerator;
import io.javalin.http.Context;
import io.registrar.Registrar;
import io.registrar.RegistryHead;
import io.registrar.example.master.Leader;
import io.registrar.example.master.MasterRole;
import io.registrar.example.master.NotKnownException;
import io.registrar.example.master.Standby;
import io.registrar.example.master.StorageInfo;
import io.registrar.example.master.access.Permission;
import io.registrar.example.master.flag.MasterFlags;
import io.registrar.record.Registry;
import io.registrar.snapshot.BackupOptions;
import io.registrar.snapshot.LastBackup;
import io.registrar.spi.HeadLookup;
import io.registrar.spi.Header;
import io.registrar.spi.MembershipAdmin;
import io.registrar.spi.Snapshot;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import io.registrar.spi.StoredRecord;
import jakarta.inject.Inject;
import java.io.IOException;
import java.net.URI;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves {@code /status} for this master, whether or not it leads. {@code registrar status}
 * discovers the other masters from the response and queries each.
 */
final class StatusResource implements Resource {
  private static final Logger LOG = LoggerFactory.getLogger(StatusResource.class);
  private static final Duration HEAD_TIMEOUT = Duration.ofSeconds(1);

  private final MasterFlags flags;
  private final Leader leader;
  private final StorageInfo storageInfo;
  private final MasterRole masterRole;

  @Inject
  StatusResource(MasterFlags flags, Leader leader, StorageInfo storageInfo, MasterRole masterRole) {
    this.flags = flags;
    this.leader = leader;
    this.storageInfo = storageInfo;
    this.masterRole = masterRole;
  }

  @Override
  public void install(Routes routes) {
    routes.get("/status", Permission.READ, this::show);
  }

  private void show(Context ctx) {
    Query.of(ctx, List.of());
    Optional<URI> leading = leading();
    JsonResponses.send(
        ctx,
        200,
        json -> {
          master(json);
          if (leading.isPresent()) {
            json.writeStringField("leader", leading.get().toString());
          }
          storage(json);
          if (storageInfo.members().isPresent()) {
            MemberFields.write(json, storageInfo.members().map(MembershipAdmin::members).get());
          }
          certificates(json);
          disks(json);
          // Written last, so that the time spent above does not appear as clock skew.
          json.writeStringField("time", Instant.now().toString());
        });
  }

  private void master(JsonGenerator json) throws IOException {
    if (masterRole.address().isPresent()) {
      json.writeStringField("address", masterRole.address().get().toString());
    }
    String release = StatusResource.class.getPackage().getImplementationVersion();
    if (release != null) { // null when not running from a jar
      json.writeStringField("release", release);
    }
    Optional<Standby> standby = leader.standby();
    json.writeStringField(
        "state",
        leader.registrar().isPresent() ? "leading" : standby.isPresent() ? "standby" : "starting");
    json.writeStringField("since", masterRole.since().toString());
    String trouble = standby.map(Standby::trouble).orElse("");
    if (!trouble.isEmpty()) {
      json.writeStringField("trouble", trouble);
    }
  }

  /** The leader's address, if known. */
  private Optional<URI> leading() {
    if (leader.registrar().isPresent()) {
      return masterRole.address();
    }
    try {
      Optional<Standby> standby = leader.standby();
      return standby.isPresent() ? standby.get().leader() : Optional.empty();
    } catch (NotKnownException e) {
      LOG.debug("cannot determine the leader", e);
      return Optional.empty();
    }
  }

  private void storage(JsonGenerator json) throws IOException {
    json.writeObjectFieldStart("storage");
    json.writeStringField("registry", storageInfo.location().provider().name());
    Optional<String> id = registryId();
    if (id.isPresent()) {
      json.writeStringField("id", id.get());
    }
    Optional<Registry> records = records();
    if (records.isPresent()) {
      json.writeNumberField("version", records.get().version());
      json.writeNumberField("epoch", records.get().epoch());
      json.writeNumberField("records", records.get().size());
      json.writeNumberField("bytes", records.get().sizeBytes());
    }
    json.writeEndObject();
    Optional<LastBackup> last = records.flatMap(LastBackup::of);
    Optional<BackupOptions> backups = flags.retention().backups();
    if (last.isPresent() || backups.isPresent()) {
      json.writeObjectFieldStart("backup");
      if (backups.isPresent()) {
        json.writeNumberField("intervalSeconds", backups.get().interval().toSeconds());
      }
      if (last.isPresent()) {
        json.writeStringField("at", last.get().at().toString());
        json.writeNumberField("version", last.get().version());
      }
      json.writeEndObject();
    }
  }

  /** Empty while the storage is empty or out of reach. */
  Optional<String> registryId() {
    Optional<Registrar> leads = leader.registrar();
    Optional<Storage> storage = storageInfo.storage();
    if (leads.isEmpty() && storage.isEmpty()) {
      return Optional.empty();
    }
    try (Snapshot head = leads.isPresent() ? leads.get().snapshot() : head(storage.get())) {
      return Optional.of(RegistryHead.of(head).registry());
    } catch (StorageException e) {
      LOG.debug("cannot determine the registry's id", e);
      return Optional.empty();
    }
  }

  private static Snapshot head(Storage storage) throws StorageException {
    return storage instanceof HeadLookup lookup
        ? new WithoutRecords(lookup.readHead(HEAD_TIMEOUT))
        : storage.read(HEAD_TIMEOUT);
  }

  private record WithoutRecords(long version, long epoch, Header header) implements Snapshot {
    WithoutRecords(HeadLookup.Head head) {
      this(head.version(), head.epoch(), head.header());
    }

    @Override
    public Optional<StoredRecord> next() {
      return Optional.empty();
    }

    @Override
    public void close() {}
  }

  /** Uses only records already in memory, without reading the storage. */
  private Optional<Registry> records() {
    return leader
        .registrar()
        .map(leads -> leads.registry())
        .or(() -> leader.standby().flatMap(Standby::copied).map(Standby.Copy::registry));
  }

  private void certificates(JsonGenerator json) throws IOException {
    Map<String, Instant> certificates =
        new TreeMap<>(storageInfo.storage().map(Storage::certificates).orElse(Map.of()));
    flags.access().tls().ifPresent(tls -> certificates.put("tls_cert", tls.current().until()));
    json.writeObjectFieldStart("certificates");
    for (Map.Entry<String, Instant> certificate : certificates.entrySet()) {
      json.writeStringField(certificate.getKey(), certificate.getValue().toString());
    }
    json.writeEndObject();
  }

  private void disks(JsonGenerator json) throws IOException {
    json.writeObjectFieldStart("disks");
    disk(json, "work_dir", flags.workDirectory().path());
    Optional<Path> backups = flags.retention().backups().map(BackupOptions::directory);
    if (backups.isPresent()) {
      disk(json, "backup_dir", backups.get());
    }
    json.writeEndObject();
  }

  private static void disk(JsonGenerator json, String flag, Path directory) throws IOException {
    long free;
    long total;
    try {
      FileStore store = Files.getFileStore(directory);
      free = store.getUsableSpace();
      total = store.getTotalSpace();
    } catch (IOException e) {
      LOG.debug("cannot read the disk space of --{}", flag, e); // it may not exist yet
      return;
    }
    json.writeObjectFieldStart(flag);
    json.writeNumberField("freeBytes", free);
    json.writeNumberField("totalBytes", total);
    json.writeEndObject();
  }
}
