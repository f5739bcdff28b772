package io.registrar.admin.internal.route;

import com.fasterxml.jackson.core.JsonGenerator;
import io.javalin.http.Context;
import io.registrar.admin.internal.access.AccessRules;
import io.registrar.admin.internal.access.Authorizer;
import io.registrar.admin.internal.access.Identity;
import io.registrar.admin.internal.access.Permission;
import io.registrar.admin.internal.http.Caller;
import io.registrar.admin.internal.http.JsonResponses;
import io.registrar.admin.internal.http.LeaderRedirect;
import io.registrar.admin.internal.http.PrivateKinds;
import io.registrar.admin.internal.http.Query;
import io.registrar.admin.internal.http.Resource;
import io.registrar.admin.internal.http.Routes;
import io.registrar.admin.internal.state.ProgramInfo;
import io.registrar.admin.internal.state.ServedRegistry;
import io.registrar.admin.internal.state.StorageInfo;
import io.registrar.internal.base.library.LibraryVersion;
import io.registrar.spi.UnavailableException;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Serves {@code /master}: this master, the leader's address and the caller's identity. */
final class MasterResource implements Resource {
  private final ServedRegistry served;
  private final AccessRules access;
  private final Authorizer authorizer;
  private final StorageInfo storageInfo;
  private final String hostname = ProgramInfo.hostname();

  MasterResource(
      ServedRegistry served, AccessRules access, Authorizer authorizer, StorageInfo storageInfo) {
    this.served = served;
    this.access = access;
    this.authorizer = authorizer;
    this.storageInfo = storageInfo;
  }

  @Override
  public void install(Routes routes) {
    routes.get("/master", Permission.READ, this::show);
  }

  private void show(Context ctx) {
    Query.of(ctx, List.of());
    boolean leads = served.registrar().filter(one -> !one.hasTerminated()).isPresent();
    Optional<Identity> who = Caller.known(ctx);
    JsonResponses.send(
        ctx,
        200,
        json -> {
          json.writeBooleanField("leads", leads);
          json.writeStringField("hostname", hostname);
          json.writeStringField("version", LibraryVersion.TEXT);
          json.writeStringField("storage", storageInfo.name());
          json.writeStringField("registry", storageInfo.registry().text());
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
          json.writeBooleanField("canLogIn", access.credentials().isPresent());
        });
  }

  /** Where the leader is, or why that is not known. */
  private void writeLeader(JsonGenerator json, Context ctx) throws IOException {
    try {
      Optional<URI> there = served.anotherLately();
      if (there.isPresent()) {
        json.writeStringField(
            "leader", LeaderRedirect.withRequestScheme(ctx, there.get().toString()));
      } else {
        json.writeStringField("noLeader", "no master leads at the moment");
      }
    } catch (UnavailableException e) {
      String why = PrivateKinds.of(ctx).explanation(ctx, String.valueOf(e.getMessage()));
      json.writeStringField("noLeader", "cannot determine the leader (" + why + ")");
    }
  }
}
