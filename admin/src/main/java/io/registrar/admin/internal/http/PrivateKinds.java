package io.registrar.admin.internal.http;

import io.javalin.http.Context;
import io.registrar.admin.internal.access.Authorizer;
import io.registrar.admin.internal.access.Permission;
import io.registrar.record.AuditEntry;
import io.registrar.record.SetAside;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Keeps the values of some kinds of records from readers. A request that would include them is
 * refused, never filtered: a snapshot that lacks records would pass for a backup.
 */
public record PrivateKinds(Set<String> kinds, Authorizer authorizer) {
  /** Kinds whose values may contain those of any other. */
  private static final Set<String> QUOTING =
      Set.of(SetAside.KIND, AuditEntry.TYPE.kind(), AuditEntry.DECISION.kind());

  /**
   * The permission that reading values needs.
   *
   * @param kind empty for all kinds
   */
  public Permission needed(Optional<String> kind) {
    boolean includes =
        !kinds.isEmpty()
            && kind.map(one -> kinds.contains(one) || QUOTING.contains(one)).orElse(true);
    return includes ? Permission.ADMINISTER : Permission.READ;
  }

  /** Whether the caller, who may read, may also see these values. */
  public boolean shows(Context ctx, Optional<String> kind) {
    return needed(kind) == Permission.READ
        || authorizer.wouldAllow(Permission.ADMINISTER, Caller.known(ctx));
  }

  /** Throws the error response unless {@link #shows}. */
  public void require(Context ctx, Optional<String> kind) {
    if (!shows(ctx, kind)) {
      String why =
          "only an administrator may read the values of "
              + String.join(", ", new TreeSet<>(kinds))
              + ", or what may quote them; log in as one, or name another kind";
      throw Caller.known(ctx).isPresent()
          ? new RequestException(403, why)
          : new RequestException(401, why).with("WWW-Authenticate", AccessFilter.CHALLENGE);
    }
  }
}
