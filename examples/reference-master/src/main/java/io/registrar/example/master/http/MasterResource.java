package io.registrar.example.master.http;

import com.fasterxml.jackson.core.JsonGenerator;
import io.javalin.http.Context;
import io.registrar.example.master.Leader;
import io.registrar.example.master.NotKnownException;
import io.registrar.example.master.ProgramInfo;
import io.registrar.example.master.Standby;
import io.registrar.example.master.StorageInfo;
import io.registrar.example.master.access.Authorizer;
import io.registrar.example.master.access.Identity;
import io.registrar.example.master.access.Permission;
import io.registrar.example.master.flag.MasterFlags;
import jakarta.inject.Inject;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Serves {@code /master}: this master, the leader's address and the caller's identity. */
final class MasterResource implements Resource {
  private final Leader leader;
  private final MasterFlags flags;
  private final Authorizer authorizer;
  private final StorageInfo storageInfo;
  private final String hostname = ProgramInfo.hostname();

  @Inject
  MasterResource(Leader leader, MasterFlags flags, Authorizer authorizer, StorageInfo storageInfo) {
    this.leader = leader;
    this.flags = flags;
    this.authorizer = authorizer;
    this.storageInfo = storageInfo;
  }

  @Override
  public void install(Routes routes) {
    routes.get("/master", Permission.READ, this::show);
  }

  private void show(Context ctx) {
    Query.of(ctx, List.of());
    boolean leads = leader.registrar().filter(one -> !one.terminated().isDone()).isPresent();
    Optional<Identity> who = Caller.known(ctx);
    JsonResponses.send(
        ctx,
        200,
        json -> {
          json.writeBooleanField("leads", leads);
          json.writeStringField("hostname", hostname);
          json.writeStringField("version", ProgramInfo.version());
          json.writeStringField("storage", storageInfo.location().provider().name());
          json.writeStringField("registry", storageInfo.location().settings().registry().text());
          if (!leads) {
            writeLeader(json, ctx);
          }
          if (who.isPresent()) {
            json.writeObjectFieldStart("caller");
            json.writeStringField("name", who.get().name());
            json.writeStringField("role", who.get().role().name().toLowerCase(Locale.ROOT));
            json.writeEndObject();
          }
          json.writeBooleanField("mayChange", authorizer.wouldAllow(Permission.CHANGE, who));
          json.writeBooleanField("canLogIn", flags.access().credentials().isPresent());
        });
  }

  /** Where the leader is, or why that is not known. */
  private void writeLeader(JsonGenerator json, Context ctx) throws IOException {
    try {
      Optional<Standby> standby = leader.standby();
      Optional<URI> there = standby.isPresent() ? standby.get().leader() : Optional.empty();
      if (there.isPresent()) {
        json.writeStringField(
            "leader", LeaderRedirect.withRequestScheme(ctx, there.get().toString()));
      } else {
        json.writeStringField("noLeader", "no master leads at the moment");
      }
    } catch (NotKnownException e) {
      json.writeStringField("noLeader", "cannot determine the leader (" + e.getMessage() + ")");
    }
  }
}
