package io.registrar.spring.internal;

import io.registrar.internal.elector.view.StarterHooks;
import io.registrar.leader.ElectorBuilder;
import io.registrar.spi.Candidate;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;

/**
 * The application that this instance names.
 *
 * @param name empty if it names none
 * @param sharesByDefault whether another application gets the same registry without asking for it
 */
public record OwnApplication(String name, boolean sharesByDefault) {
  public static OwnApplication of(RegistrarProperties given, Environment settings) {
    String name =
        Objects.requireNonNullElseGet(
            given.application(), () -> settings.getProperty("spring.application.name", ""));
    boolean named = namesItsRegistry(settings);
    return new OwnApplication(
        name, !named && Set.of("jdbc", "zookeeper").contains(given.storage()));
  }

  public static boolean namesItsRegistry(Environment settings) {
    return Binder.get(settings).bind("registrar.name", String.class).isBound();
  }

  /** A name that was fine for Boot must not stop the start. */
  public void tell(ElectorBuilder builder) {
    try {
      builder.application(name);
    } catch (IllegalArgumentException e) {
      LoggerFactory.getLogger(OwnApplication.class)
          .warn(
              "this instance names no application: {}; set registrar.application", e.getMessage());
    }
  }

  /** Why no request may go to this leader; empty if they may. */
  public Optional<String> objectionTo(Candidate leader) {
    return leader
        .application()
        .filter(other -> sharesByDefault && !name.isEmpty() && !other.equals(name))
        .map(
            other ->
                "This instance belongs to the application '"
                    + name
                    + "', but the leader of its registry belongs to '"
                    + other
                    + "'. "
                    + StarterHooks.adviceBeside(other)
                    + ".");
  }
}
