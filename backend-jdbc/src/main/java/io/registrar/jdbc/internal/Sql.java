package io.registrar.jdbc.internal;

/**
 * The statements of a dialect, with Jdbi's named parameters; {@code :name} is the registry's. Each
 * may consist of several. Writes are atomic and durable, reads see all earlier writes or fail, and
 * the server never waits for its client while it holds a lock. <i>The head</i> means the columns of
 * {@link HeadRow#of}. Leases go by the server's clock; the numbered rules are those of {@code
 * LeaseElection}.
 */
public enum Sql {
  /** Gives the head, if there is one, once it is durable: see {@link HeadRow#durable}. */
  READ_HEAD,
  /**
   * Inserts an empty head with {@code :system} and {@code :timeline}, unless it or records exist.
   */
  CREATE_HEAD,
  /**
   * If the epoch is {@code :seen}, sets {@code :epoch}, {@code :owner}, {@code :system} and {@code
   * :timeline}, notes its version, and gives the head. Forgets epochs up to {@code :forgotten}. A
   * failure closes the connection.
   */
  TAKE_HEAD,
  /**
   * In {@code :epoch}, raises the guard to at least {@code :fence}, and gives the head. In any
   * epoch, the head is durable when it returns, even if nothing had to change. A failure closes the
   * connection.
   */
  RAISE_GUARD,
  /** Gives the version at which the first epoch after {@code :epoch} began. */
  NEXT_EPOCH,
  /** Gives an unexpired lease: {@code term}, {@code holder}, {@code address}, {@code lease_end}. */
  READ_LEASE,
  /**
   * If the lease has expired or ends at {@code :abandoned}, takes it and gives the new term (rule
   * 1).
   */
  WIN_LEASE,
  /**
   * Its last statement updates one row if {@code :term} has not expired: the term then ends {@code
   * :millis} from now, but no sooner than a renewal that overtook this one has it end (rule 2).
   */
  RENEW_LEASE,
  /** Has {@code :term} expire (rule 4). */
  RELEASE_LEASE,
  /** Updates one row if {@code :term} still ends at {@code :seen}: it has then expired. */
  END_UNRENEWED_LEASE,
  /**
   * Fails unless the account has every right that a leader needs. Has no parameters, changes
   * nothing and locks no row.
   */
  TRY_RIGHTS,
  /** Begins a read-only transaction that sees one state, until the statement {@code commit}. */
  BEGIN_SNAPSHOT,
  /** Gives the server's time in milliseconds since 1970, for {@link Dialect#clockElsewhere}. */
  READ_CLOCK
}
