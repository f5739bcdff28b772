package io.registrar.spi;

import io.registrar.internal.base.value.MasterIds;
import java.util.Objects;
import java.util.Optional;

/**
 * [For embedders and backend authors] A candidate in a leader election.
 *
 * @param id unique among running candidates, 1 to 256 characters
 * @param address where other masters and clients reach it when it leads, such as {@code
 *     http://10.0.0.1:5050}; 0 to 1,024 characters
 */
public record Candidate(String id, String address) {
  public Candidate {
    Objects.requireNonNull(id, "id");
    Objects.requireNonNull(address, "address");
    if (id.isEmpty() || id.length() > 256) {
      throw new IllegalArgumentException(
          "a candidate's id must be 1 to 256 characters; got " + id.length());
    }
    if (address.length() > 1024) {
      throw new IllegalArgumentException(
          "a candidate's address must be at most 1024 characters; got " + address.length());
    }
  }

  /**
   * The application that this master has named with {@code ElectorBuilder.application}, if any.
   *
   * @since 1.2.0
   */
  public Optional<String> application() {
    return MasterIds.applicationOf(id);
  }
}
