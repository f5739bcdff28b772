package io.registrar.admin.internal.route;

import com.fasterxml.jackson.core.JsonGenerator;
import io.javalin.http.Context;
import io.registrar.Registrar;
import io.registrar.admin.internal.access.Permission;
import io.registrar.admin.internal.config.AdminSettings;
import io.registrar.admin.internal.http.JsonResponses;
import io.registrar.admin.internal.http.PrivateKinds;
import io.registrar.admin.internal.http.Query;
import io.registrar.admin.internal.http.Resource;
import io.registrar.admin.internal.http.Routes;
import io.registrar.admin.internal.state.ServedRegistry;
import io.registrar.admin.internal.state.StorageInfo;
import io.registrar.internal.base.library.LibraryVersion;
import io.registrar.internal.elector.view.ElectorView;
import io.registrar.internal.registrar.expiry.Overdue;
import io.registrar.internal.registrar.leading.LeadingRegistrar;
import io.registrar.internal.tools.meter.BackupInterval;
import io.registrar.leader.LeaderElector;
import io.registrar.leader.LeaderHealth;
import io.registrar.record.MasterInfo;
import io.registrar.record.Registry;
import io.registrar.snapshot.BackupOptions;
import io.registrar.snapshot.LastBackup;
import io.registrar.spi.MembershipAdmin;
import io.registrar.spi.Storage;
import io.registrar.spi.UnavailableException;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves {@code /status} for this master, whether or not it leads. {@code registrar status}
 * discovers the other masters from the response and queries each.
 */
record StatusResource(AdminSettings settings, ServedRegistry served, StorageInfo storageInfo)
    implements Resource {
  private static final Logger LOG = LoggerFactory.getLogger(StatusResource.class);

  @Override
  public void install(Routes routes) {
    routes.get("/status", Permission.READ, this::show);
  }

  private void show(Context ctx) {
    Query.of(ctx, List.of());
    served.standby().ifPresent(served::currentCopy); // as the probe does, so that both agree
    Optional<URI> leading = leading();
    JsonResponses.send(
        ctx,
        200,
        json -> {
          master(json, ctx);
          if (leading.isPresent()) {
            json.writeStringField("leader", leading.get().toString());
          }
          storage(json);
          if (storageInfo.members().isPresent()) {
            MemberFields.write(json, storageInfo.members().map(MembershipAdmin::members).get());
          }
          overdue(json);
          warnings(json);
          certificates(json);
          disks(json);
          // Written last, so that the time spent above does not appear as clock skew.
          json.writeStringField("time", Instant.now().toString());
        });
  }

  private void master(JsonGenerator json, Context ctx) throws IOException {
    if (served.address().isPresent()) {
      json.writeStringField("address", served.address().get().toString());
    }
    if (!LibraryVersion.TEXT.isEmpty()) {
      json.writeStringField("release", LibraryVersion.TEXT);
    }
    json.writeStringField(
        "state",
        served.registrar().isPresent()
            ? "leading"
            : served.standby().isPresent() ? "standby" : "starting");
    Optional<ElectorView> elector = served.elector();
    Instant since = elector.map(it -> it.terms().since()).orElseGet(Instant::now);
    json.writeStringField("since", since.toString());
    Optional<LeaderHealth> health = elector.map(LeaderElector::health);
    json.writeBooleanField("inOrder", health.filter(LeaderHealth::isInOrder).isPresent());
    if (elector.isPresent()) {
      ElectorView view = elector.get();
      if (view.neverLeads()) {
        json.writeBooleanField("neverLeads", true);
      }
      identity(json, view.placement().options().master());
      trouble(json, ctx, view, health.orElseThrow().explanation());
    }
  }

  private static void identity(JsonGenerator json, MasterInfo self) throws IOException {
    json.writeStringField("id", self.id());
    if (!self.version().isEmpty()) {
      json.writeStringField("applicationVersion", self.version());
    }
  }

  /** The explanation of an unreadable record quotes no value, so every reader may have it. */
  private static void trouble(JsonGenerator json, Context ctx, ElectorView view, String trouble)
      throws IOException {
    if (view.standing().unreadable().filter(it -> it.explanation().equals(trouble)).isPresent()) {
      json.writeStringField("trouble", trouble);
    } else if (!trouble.isEmpty()) {
      json.writeStringField("trouble", PrivateKinds.of(ctx).explanation(ctx, trouble));
    }
  }

  /** The leader's address, if known. */
  private Optional<URI> leading() {
    if (served.registrar().isPresent()) {
      return served.address();
    }
    try {
      return served.anotherLately();
    } catch (UnavailableException e) {
      LOG.debug("cannot determine the leader", e);
      return Optional.empty();
    }
  }

  private void storage(JsonGenerator json) throws IOException {
    json.writeObjectFieldStart("storage");
    json.writeStringField("registry", storageInfo.name());
    Optional<String> id = storageInfo.registryId();
    if (id.isPresent()) {
      json.writeStringField("id", id.get());
    }
    Optional<Registry> records = served.records();
    if (records.isPresent()) {
      json.writeNumberField("version", records.get().version());
      json.writeNumberField("epoch", records.get().epoch());
      json.writeNumberField("records", records.get().size());
      json.writeNumberField("bytes", records.get().sizeBytes());
    }
    json.writeEndObject();
    Optional<LastBackup> last = records.flatMap(LastBackup::of);
    Optional<Duration> interval = served.elector().flatMap(it -> BackupInterval.of(it).get());
    if (last.isPresent() || interval.isPresent()) {
      json.writeObjectFieldStart("backup");
      if (interval.isPresent()) {
        json.writeNumberField("intervalSeconds", interval.get().toSeconds());
      }
      if (last.isPresent()) {
        json.writeStringField("at", last.get().at().toString());
        json.writeNumberField("version", last.get().version());
        Optional<Path> directory = settings.retention().backups().map(BackupOptions::directory);
        if (directory.isPresent()) {
          // The record has another master's path, which need not be a valid Path here.
          String name = last.get().file().replaceFirst("(?s).*[/\\\\]", "");
          json.writeBooleanField("here", new File(directory.get().toFile(), name).isFile());
        }
      }
      json.writeEndObject();
    }
  }

  /**
   * Only the leader counts. It names no record and quotes no value, so every reader may have it.
   */
  private void overdue(JsonGenerator json) throws IOException {
    Optional<Registrar> registrar = served.registrar();
    if (registrar.isEmpty()) {
      return;
    }
    json.writeArrayFieldStart("overdue");
    for (Overdue some : LeadingRegistrar.of(registrar.get()).overdue()) {
      json.writeStartObject();
      json.writeStringField("kind", some.kind());
      json.writeStringField("reason", some.why().name().toLowerCase(Locale.ROOT));
      json.writeStringField("explanation", some.why().words());
      json.writeNumberField("records", some.records());
      json.writeNumberField("longestSeconds", some.longest().toSeconds());
      json.writeEndObject();
    }
    json.writeEndArray();
  }

  private void warnings(JsonGenerator json) throws IOException {
    json.writeArrayFieldStart("warnings");
    for (String warning : storageInfo.storage().map(Storage::warnings).orElse(List.of())) {
      json.writeString(warning);
    }
    for (String warning : served.elector().map(LeaderElector::warnings).orElse(List.of())) {
      json.writeString(warning);
    }
    json.writeEndArray();
  }

  private void certificates(JsonGenerator json) throws IOException {
    Map<String, Instant> certificates =
        new TreeMap<>(storageInfo.storage().map(Storage::certificates).orElse(Map.of()));
    settings.access().tls().ifPresent(tls -> certificates.put("tls_cert", tls.current().until()));
    json.writeObjectFieldStart("certificates");
    for (Map.Entry<String, Instant> certificate : certificates.entrySet()) {
      json.writeStringField(certificate.getKey(), certificate.getValue().toString());
    }
    json.writeEndObject();
  }

  private void disks(JsonGenerator json) throws IOException {
    json.writeObjectFieldStart("disks");
    if (storageInfo.workDirectory().isPresent()) {
      disk(json, "work_dir", storageInfo.workDirectory().get());
    }
    Optional<Path> backups = settings.retention().backups().map(BackupOptions::directory);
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
