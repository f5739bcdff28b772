package io.registrar;

/**
 * [For embedders] A change to the registry as a pure function: it reads the current records, then
 * puts and removes some, or refuses.
 *
 * <p>It may run more than once, on different states, even if nothing fails: when it does not fit
 * into a batch, when a batch is split, or when it was decided during a commit that then fails. A
 * run may see changes of earlier operations that are never committed. Only the last run counts, and
 * only if its outcome is delivered.
 *
 * <p>It must therefore have no side effects beyond the edit: return what the caller needs, and act
 * on the {@link Outcome}. It must not block or wait for the registrar, and must take times and
 * random numbers as inputs. It runs on the registrar's writer thread, or on the caller's thread in
 * {@link Registrar#applyAndWait}; in both cases with the caller's SLF4J MDC.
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
