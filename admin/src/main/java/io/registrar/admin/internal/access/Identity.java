package io.registrar.admin.internal.access;

import io.registrar.internal.tools.login.Role;

/**
 * An authenticated caller.
 *
 * @param name the name recorded in the history; for an agent, its id
 * @param role determines the permissions
 * @param speaks whether the caller may act on behalf of others
 */
public record Identity(String name, Role role, Speaks speaks) {
  /** On whose behalf a caller may act. */
  public enum Speaks {
    /** Only its own; a principal named in the request is ignored. */
    FOR_ITSELF,
    /** Any principal that it names, as for a gateway that authenticates its own users. */
    FOR_OTHERS
  }
}
