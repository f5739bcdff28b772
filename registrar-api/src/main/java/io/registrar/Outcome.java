package io.registrar;

/**
 * [For embedders] The result of an operation, delivered only once any change is durable.
 *
 * @param <R> the operation's result type
 */
public sealed interface Outcome<R> {
  /**
   * The operation's return value, whether it changed anything or not.
   *
   * @throws Refusal if it was refused
   */
  R result() throws Refusal;

  /**
   * The operation changed records, and they are as durable as the storage promises.
   *
   * @param result the operation's return value
   * @param version the commit that carries the change; it may be a later one for a named operation
   *     whose first answer was lost
   */
  record Applied<R>(R result, long version) implements Outcome<R> {}

  /**
   * The operation succeeded without changing anything.
   *
   * @param result the operation's return value
   * @param version a durable version at which no change was needed
   */
  record Unchanged<R>(R result, long version) implements Outcome<R> {}

  /**
   * The operation does not apply; nothing was changed.
   *
   * @param cause the category of the refusal
   * @param reason a one-sentence explanation
   */
  record Refused<R>(Refusal.Cause cause, String reason) implements Outcome<R> {
    @Override
    public R result() throws Refusal {
      throw new Refusal(cause, reason);
    }

    /**
     * See {@link Refusal#keyWasUsed()}.
     *
     * @since 1.1.0
     */
    public boolean keyWasUsed() {
      return Refusal.keyWasUsed(cause, reason);
    }
  }
}
