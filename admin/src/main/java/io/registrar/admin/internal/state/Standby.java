package io.registrar.admin.internal.state;

import io.registrar.leader.LeaderElector;
import io.registrar.leader.RegistryCopy;
import io.registrar.spi.Candidate;
import io.registrar.spi.UnavailableException;
import java.net.URI;
import java.util.Optional;

/**
 * A standby's view for HTTP requests: the leader's address and a possibly stale copy of the
 * records. Thread-safe.
 */
public final class Standby {
  private final LeaderElector elector;

  private final boolean ownPort;

  /**
   * @param ownPort whether the admin port is apart from the address that a master is elected with
   */
  Standby(LeaderElector elector, boolean ownPort) {
    this.elector = elector;
    this.ownPort = ownPort;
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

  private String published(Candidate leader) throws NotKnownException {
    return AdminAddress.of(leader, registry().registry())
        .orElseThrow(
            () ->
                new NotKnownException(
                    "the leader at '" + leader.address() + "' has not started an admin port"));
  }

  private URI addressOf(Candidate leader) throws NotKnownException {
    String address = ownPort ? published(leader) : leader.address();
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
  public RegistryCopy registry() throws NotKnownException {
    try {
      return elector.copy();
    } catch (UnavailableException e) {
      throw new NotKnownException(String.valueOf(e.getMessage()), e);
    }
  }
}
