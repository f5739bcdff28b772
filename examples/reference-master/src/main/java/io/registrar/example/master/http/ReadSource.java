package io.registrar.example.master.http;

import io.javalin.http.Context;
import io.registrar.Registrar;
import io.registrar.example.master.Leader;
import io.registrar.example.master.NotKnownException;
import io.registrar.example.master.Standby;
import io.registrar.record.Registry;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.Optional;

/**
 * Serves reads from the leader's registry or a standby's copy. Responses from a copy report its age
 * in the header {@code Age} (in seconds, as for any cache) and in the field {@code ageMillis}.
 */
@Singleton
final class ReadSource {
  private static final String AGE = ReadSource.class.getName();

  private final Leader leader;

  @Inject
  ReadSource(Leader leader) {
    this.leader = leader;
  }

  /** Returns the registry and, if it is a copy, adds its age to the response. */
  Registry registry(Context ctx) {
    Optional<Registrar> registrar = leader.registrar();
    if (registrar.isPresent()) {
      return registrar.get().registry();
    }
    try {
      Standby.Copy copy = leader.standby().orElseThrow(NotLeadingException::new).registry();
      ctx.attribute(AGE, copy.age());
      ctx.header("Age", Long.toString(copy.age().toSeconds()));
      return copy.registry();
    } catch (NotKnownException e) {
      throw new RequestException(
          503,
          "this master does not lead, and has no copy of the records ("
              + e.getMessage()
              + "); try again later, or ask the leader: "
              + LeaderRedirect.PATH
              + " redirects to it");
    }
  }

  /** The age of the copy that serves this request; empty on the leader. */
  static Optional<Duration> age(Context ctx) {
    return Optional.ofNullable(ctx.attribute(AGE));
  }
}
