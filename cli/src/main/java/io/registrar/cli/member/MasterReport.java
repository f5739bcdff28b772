package io.registrar.cli.member;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Optional;

/**
 * One master's self-reported status.
 *
 * @param asked the address that was queried
 * @param status its response; a missing node if there was none
 * @param failure why there was no response; empty on success
 * @param clock how far its clock is ahead of this machine's
 * @param took the round-trip time, which bounds the error of {@code clock}
 */
record MasterReport(URI asked, JsonNode status, String failure, Duration clock, Duration took) {
  /**
   * A report from a successful response.
   *
   * @param sent when the request was sent, by this machine's clock
   * @param received when the response arrived
   */
  static MasterReport of(URI asked, JsonNode status, Instant sent, Instant received) {
    Duration took = Duration.between(sent, received);
    Instant middle = sent.plus(took.dividedBy(2));
    Duration clock =
        time(status, "time").map(theirs -> Duration.between(middle, theirs)).orElse(Duration.ZERO);
    return new MasterReport(asked, status, "", clock, took);
  }

  static MasterReport none(URI asked, String failure) {
    return new MasterReport(
        asked, MissingNode.getInstance(), failure, Duration.ZERO, Duration.ZERO);
  }

  boolean responded() {
    return failure.isEmpty();
  }

  boolean leads() {
    return status.path("state").asText().equals("leading");
  }

  boolean neverLeads() {
    return status.path("neverLeads").asBoolean();
  }

  /** Why it says that it is not in order; empty if it is, or did not respond. */
  Optional<String> trouble() {
    String said = status.path("trouble").asText();
    if (!said.isEmpty()) {
      return Optional.of(said);
    } else if (status.path("state").asText().equals("starting")) {
      return Optional.of("it is still starting");
    }
    return status.path("inOrder").asBoolean(true)
        ? Optional.empty()
        : Optional.of("it gives no reason; read its log");
  }

  /** The {@link #trouble} as a sentence that names this master. */
  Optional<String> complaint() {
    String what = leads() || neverLeads() ? " is not in order: " : " is not ready to take over: ";
    return trouble().map(why -> "the master at " + address() + what + why);
  }

  boolean isOfSameProcess(MasterReport other) {
    return status.path("id").equals(other.status.path("id"));
  }

  /** Whether this is the master of that member of the storage. */
  boolean runs(JsonNode member) {
    return member.path("master").asText().equals(address());
  }

  /** The advertised address, or else the one that was queried. */
  String address() {
    return status.path("address").asText(asked.toString());
  }

  /** A timestamp from the status, if present. */
  Optional<Instant> time(String field) {
    return time(status, field);
  }

  static Optional<Instant> time(JsonNode in, String field) {
    try {
      return in.has(field) ? Optional.of(Instant.parse(in.get(field).asText())) : Optional.empty();
    } catch (DateTimeParseException e) {
      return Optional.empty(); // a later release may use another format
    }
  }
}
