package io.registrar.example.master;

import io.registrar.leader.LeaderElector;
import io.registrar.leader.RegistryCopy;
import io.registrar.record.Registry;
import io.registrar.spi.Candidate;
import io.registrar.spi.UnavailableException;
import java.net.URI;
import java.time.Duration;
import java.util.Optional;

/**
 * A standby's view for HTTP requests: the leader's address and a possibly stale copy of the
 * records. Thread-safe.
 */
public final class Standby {
  private final LeaderElector elector;

  Standby(LeaderElector elector) {
    this.elector = elector;
  }

  /**
   * A copy of the records.
   *
   * @param registry the records
   * @param age how long ago they were read: every commit acknowledged before that is among them
   */
  public record Copy(Registry registry, Duration age) {
    static Copy of(RegistryCopy copy) {
      return new Copy(copy.registry(), copy.age());
    }
  }

  /**
   * Where the leader is, if another master leads. Blocks for a few seconds at most.
   *
   * @throws NotKnownException if the leader cannot be determined
   */
  public Optional<URI> leader() throws NotKnownException {
    try {
      if (elector.registrar().isPresent()) {
        return Optional.empty(); // this master is about to lead
      }
      Optional<Candidate> found = elector.leader();
      return found.isPresent() ? Optional.of(addressOf(found.get())) : Optional.empty();
    } catch (UnavailableException e) {
      throw new NotKnownException(String.valueOf(e.getMessage()), e);
    }
  }

  /** What keeps this master from standing for election; empty if nothing does. */
  public String trouble() {
    return elector.health().explanation();
  }

  private static URI addressOf(Candidate leader) throws NotKnownException {
    String address = leader.address();
    try {
      URI uri = URI.create(address);
      if (uri.getAuthority() != null) {
        return uri;
      }
    } catch (IllegalArgumentException e) {
      throw new NotKnownException("the leader's address '" + address + "' is not a valid URL", e);
    }
    throw new NotKnownException("the leader's address '" + address + "' is not a valid URL");
  }

  /**
   * Returns the copy, refreshing it if it is too old. If the refresh fails, returns the old copy.
   *
   * @throws NotKnownException if the read fails and there is no earlier copy
   */
  public Copy registry() throws NotKnownException {
    try {
      return Copy.of(elector.copy());
    } catch (UnavailableException e) {
      throw new NotKnownException(String.valueOf(e.getMessage()), e);
    }
  }

  /** The cached copy, if any, without refreshing it. */
  public Optional<Copy> copied() {
    return elector.lastCopy().map(Copy::of);
  }
}
