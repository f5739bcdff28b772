package io.registrar.server.master;

import io.registrar.record.Registry;
import java.net.URI;

/** Is notified when a master's role changes. */
interface RoleListener {
  /** Ignores all changes. */
  RoleListener NONE = new RoleListener() {};

  /** The master at this address became a standby. */
  default void standsBy(URI address) {}

  /** The master at this address became leader of this registry. */
  default void leads(URI address, Registry registry) {}
}
