package io.registrar.cli.member;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Optional;

/**
 * How one master is, as it says itself.
 *
 * @param asked where it was asked
 * @param status what it has answered; missing if it has not
 * @param failure why it has not answered; empty if it has
 * @param clock by how much its clock is ahead of this machine's
 * @param took how long it took to ask: so exact is that
 */
record MasterReport(URI asked, JsonNode status, String failure, Duration clock, Duration took) {
  /**
   * An answer that has come.
   *
   * @param sent when it was asked for, by this machine's clock
   * @param received when it was here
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

  boolean isThere() {
    return failure.isEmpty();
  }

  boolean leads() {
    return status.path("state").asText().equals("leading");
  }

  /** Where it says that it is, or else where it was asked. */
  String address() {
    return status.path("address").asText(asked.toString());
  }

  /** A time that it tells, if it does. */
  Optional<Instant> time(String field) {
    return time(status, field);
  }

  static Optional<Instant> time(JsonNode in, String field) {
    try {
      return in.has(field) ? Optional.of(Instant.parse(in.get(field).asText())) : Optional.empty();
    } catch (DateTimeParseException e) {
      return Optional.empty(); // a later release may tell it otherwise
    }
  }
}
