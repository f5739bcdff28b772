package io.registrar.admin.internal.route;

import com.fasterxml.jackson.core.JsonGenerator;
import io.registrar.spi.MembershipAdmin.Health;
import io.registrar.spi.MembershipAdmin.MemberReport;
import java.io.IOException;
import java.util.List;
import java.util.Locale;

/** Serializes the storage's members for {@code /members} and {@code /status}. */
final class MemberFields {
  private MemberFields() {}

  /** Writes the list {@code members}. */
  static void write(JsonGenerator json, List<MemberReport> members) throws IOException {
    json.writeArrayFieldStart("members");
    for (MemberReport member : members) {
      json.writeStartObject();
      json.writeNumberField("id", member.id());
      json.writeStringField("role", member.role().name().toLowerCase(Locale.ROOT));
      if (member.address().isPresent()) {
        json.writeStringField("address", member.address().get());
      }
      if (member.position().isPresent()) {
        json.writeNumberField("position", member.position().getAsLong());
      }
      if (member.health().isPresent()) {
        write(json, member.health().get());
      }
      if (member.master().isPresent()) {
        json.writeStringField("master", member.master().get());
      }
      json.writeEndObject();
    }
    json.writeEndArray();
  }

  private static void write(JsonGenerator json, Health health) throws IOException {
    json.writeStringField("state", health.state().name().toLowerCase(Locale.ROOT));
    json.writeNumberField("lag", health.lag());
    if (health.lastHeard().isPresent()) {
      json.writeNumberField("lastHeardMillis", health.lastHeard().get().toMillis());
    }
  }
}
