package io.registrar.admin.internal.route;

import io.registrar.admin.internal.http.Resource;
import io.registrar.admin.internal.metric.LastHour;
import io.registrar.admin.internal.state.Destination;
import io.registrar.record.Registry;
import io.registrar.spi.IncompatibleException;
import io.registrar.spi.Storage;
import java.net.URL;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.eclipse.jetty.server.Handler;

/** What the reference master, or an elector's named operations, add to the port. Not promised. */
public interface Extension {
  /** Adds nothing. */
  Extension NONE = new Extension() {};

  /** More routes. */
  default Collection<Resource> resources() {
    return List.of();
  }

  /** A handler behind all filters that may answer a request before the router. */
  default Optional<Handler.Wrapper> shortcut() {
    return Optional.empty();
  }

  /**
   * A file of its own: {@code openapi.json}, which is merged with the admin port's, or one under
   * {@code console/}, which replaces it.
   */
  default Optional<URL> file(String name) {
    return Optional.empty();
  }

  /** The counts that the console plots. */
  default LastHour.Census census() {
    return new LastHour.Census("records", Map.of("all", Registry::size));
  }

  /**
   * @throws IncompatibleException if the registry must not move there
   */
  default void checkTarget(Destination target) throws IncompatibleException {}

  /**
   * @throws IllegalArgumentException if this master cannot go on leading on the open storage
   */
  default void requireFit(String name, Storage storage) {}
}
