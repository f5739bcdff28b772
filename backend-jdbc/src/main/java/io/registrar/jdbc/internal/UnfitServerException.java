package io.registrar.jdbc.internal;

import java.sql.SQLException;
import java.util.Optional;

/** A login succeeded, but at a server that must not be used. */
public final class UnfitServerException extends SQLException {
  private static final long serialVersionUID = 1L;

  private final Reason reason;

  public UnfitServerException(Reason reason, String why) {
    super("the server is refused: " + why);
    this.reason = reason;
  }

  /** A {@link ServerState#objection} that a failover may end. */
  public static Optional<UnfitServerException> notPrimary(String why) {
    return Optional.of(new UnfitServerException(Reason.NOT_PRIMARY, why));
  }

  /** A {@link ServerState#objection} that only an operator can end. */
  public static Optional<UnfitServerException> settings(String why) {
    return Optional.of(new UnfitServerException(Reason.SETTINGS, why));
  }

  /** Refuses an engine that speaks a supported database's protocol, but commits differently. */
  public static UnfitServerException untested(String engine, String version) {
    return new UnfitServerException(
        Reason.SETTINGS,
        "it is "
            + engine
            + " ("
            + version
            + "), which is not known to keep the storage contract: use PostgreSQL, MariaDB or MySQL");
  }

  public Reason reason() {
    return reason;
  }

  /** Whether a usable server may soon take its place. */
  public boolean isTransient() {
    return reason == Reason.NOT_PRIMARY || reason == Reason.REPLACED;
  }

  /** Why a server must not be used. */
  public enum Reason {
    /** It cannot be written to now; during a failover that may change. */
    NOT_PRIMARY,
    /** It was replaced, or is not the system that this storage has used and is not accepted. */
    REPLACED,
    /** It holds a copy from another system, which the operator may yet accept. */
    UNACCEPTED,
    /** Its settings would break the contract. */
    SETTINGS,
    /** It is not the server that the registry is on. */
    OTHER_SYSTEM
  }
}
