package io.registrar.example.master.http;

import com.fasterxml.jackson.core.JsonGenerator;
import io.javalin.http.Context;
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
import io.registrar.spi.MembershipAdmin;
import io.registrar.spi.Storage;
import jakarta.inject.Inject;
import java.io.IOException;
import java.net.URI;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * How this one master is, leading or not: {@code /status}. Whoever asks all of them has the whole
 * cluster, as {@code registrar status} does: it finds them by what each says of the others.
 */
final class StatusResource implements Resource {
  private static final Logger LOG = LoggerFactory.getLogger(StatusResource.class);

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
          // Last, so that whoever compares clocks need not know how long the rest has taken.
          json.writeStringField("time", Instant.now().toString());
        });
  }

  private void master(JsonGenerator json) throws IOException {
    if (masterRole.address().isPresent()) {
      json.writeStringField("address", masterRole.address().get().toString());
    }
    String release = StatusResource.class.getPackage().getImplementationVersion();
    if (release != null) { // it runs from classes that were not packed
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

  /** Who leads, as far as this master can tell. */
  private Optional<URI> leading() {
    if (leader.registrar().isPresent()) {
      return masterRole.address();
    }
    try {
      Optional<Standby> standby = leader.standby();
      return standby.isPresent() ? standby.get().leader() : Optional.empty();
    } catch (NotKnownException e) {
      LOG.debug("who leads is not known", e);
      return Optional.empty();
    }
  }

  private void storage(JsonGenerator json) throws IOException {
    json.writeObjectFieldStart("storage");
    json.writeStringField("registry", storageInfo.location().provider().name());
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

  /** What this master has of them anyway: nothing is read for a look. */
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
      LOG.debug("the disk of --{} cannot be looked at", flag, e); // it may be made yet
      return;
    }
    json.writeObjectFieldStart(flag);
    json.writeNumberField("freeBytes", free);
    json.writeNumberField("totalBytes", total);
    json.writeEndObject();
  }
}
