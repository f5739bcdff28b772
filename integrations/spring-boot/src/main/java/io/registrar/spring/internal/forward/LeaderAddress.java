package io.registrar.spring.internal.forward;

import io.registrar.leader.LeaderElector;
import io.registrar.spi.Candidate;
import io.registrar.spi.UnavailableException;
import java.net.URI;
import java.net.URISyntaxException;
import org.springframework.beans.factory.ObjectProvider;

/** Where the leader's web server listens. The leader may be this instance. */
record LeaderAddress(ObjectProvider<LeaderElector> elector) {
  URI now() throws UnavailableException {
    return of(leader());
  }

  Candidate leader() throws UnavailableException {
    return elector
        .getObject()
        .leader()
        .orElseThrow(() -> new UnavailableException("nobody else leads"));
  }

  static URI of(Candidate candidate) throws UnavailableException {
    String address = candidate.address();
    try {
      URI leader = new URI(address);
      if (leader.getHost() == null || !address.matches("https?://.*")) {
        throw new URISyntaxException(address, "expected http://HOST:PORT or https://HOST:PORT");
      }
      return leader;
    } catch (URISyntaxException e) {
      throw new UnavailableException("check the leader's registrar.address: " + e.getMessage(), e);
    }
  }
}
