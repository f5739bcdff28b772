package io.registrar.example.master;

import io.registrar.record.Registry;
import java.net.URI;

/** Is notified when a master's role changes. */
interface RoleListener {
  /** Ignores all changes. */
  RoleListener NONE = new RoleListener() {};

  /** It stands by at this address, until it is its turn to lead. */
  default void standsBy(URI address) {}

  /** It leads at this address, with these records. */
  default void leads(URI address, Registry registry) {}
}
