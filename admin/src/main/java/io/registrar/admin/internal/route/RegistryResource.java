package io.registrar.admin.internal.route;

import com.fasterxml.jackson.core.JsonGenerator;
import io.javalin.http.Context;
import io.registrar.RegistrarOptions;
import io.registrar.admin.internal.access.Permission;
import io.registrar.admin.internal.http.JsonResponses;
import io.registrar.admin.internal.http.Query;
import io.registrar.admin.internal.http.ReadSource;
import io.registrar.admin.internal.http.Resource;
import io.registrar.admin.internal.http.Routes;
import io.registrar.admin.internal.state.ServedRegistry;
import io.registrar.record.MesosKinds;
import io.registrar.record.RecordType;
import io.registrar.record.Registry;
import io.registrar.spi.StoredRecord;
import java.io.IOException;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The whole registry at one version, streamed: {@code /registry}. Records come by kind, each as it
 * is stored; one of a kind that this program does not know comes as its id and its bytes in base
 * 64.
 */
record RegistryResource(ReadSource readSource, ServedRegistry served) implements Resource {

  @Override
  public void install(Routes routes) {
    routes.get("/registry", Permission.READ, this::show);
  }

  private void show(Context ctx) throws IOException {
    Query.of(ctx, List.of());
    Registry registry = readSource.registry(ctx);
    var replaced =
        MesosKinds.replacedBy(served.elector().orElseThrow().placement().options().types());
    Set<String> builtIn =
        RegistrarOptions.BUILT_IN.stream()
            .filter(type -> !replaced.contains(type))
            .map(RecordType::kind)
            .collect(Collectors.toSet());
    JsonResponses.stream(ctx, json -> write(json, registry, builtIn));
  }

  private static void write(JsonGenerator json, Registry registry, Set<String> builtIn)
      throws IOException {
    json.writeNumberField("version", registry.version());
    json.writeNumberField("epoch", registry.epoch());
    json.writeStringField("digest", registry.digest().hex());
    json.writeNumberField("count", registry.size());
    json.writeObjectFieldStart("records");
    String kind = "";
    Iterator<StoredRecord> records = registry.stored().iterator();
    while (records.hasNext()) {
      StoredRecord record = records.next();
      if (!record.key().kind().equals(kind)) {
        if (!kind.isEmpty()) {
          json.writeEndArray();
        }
        kind = record.key().kind();
        json.writeArrayFieldStart(kind);
      }
      write(json, record, builtIn);
    }
    if (!kind.isEmpty()) {
      json.writeEndArray();
    }
    json.writeEndObject();
  }

  private static void write(JsonGenerator json, StoredRecord record, Set<String> builtIn)
      throws IOException {
    if (builtIn.contains(record.key().kind())) {
      JsonResponses.writeRaw(json, record.value());
    } else {
      json.writeStartObject();
      json.writeStringField("id", record.key().id());
      json.writeBinaryField("bytes", record.value());
      json.writeEndObject();
    }
  }
}
