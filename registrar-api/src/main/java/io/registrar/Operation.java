package io.registrar;

/**
 * [For embedders] A change to the registry as a pure function: it reads the current records, then
 * puts and removes some, or refuses.
 *
 * <p>It may run more than once, on different states, if a commit is split or fails; only the last
 * run counts. It must therefore have no side effects beyond the edit, must not block, and must take
 * times and random numbers as inputs. It runs on the registrar's writer thread, or on the caller's
 * thread in {@link Registrar#applyAndWait}.
 *
 * @param <R> the type of the result, which is never null
 */
@FunctionalInterface
public interface Operation<R> {
  /**
   * Decides and edits.
   *
   * @throws Refusal if it does not apply; its edits are discarded
   */
  R perform(RegistryEdit edit) throws Refusal;
}
