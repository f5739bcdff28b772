package io.registrar.internal.edit;

import io.registrar.Refusal;

/**
 * An operation as the writer runs it. Ours use more of the draft than an embedder's can.
 *
 * @param <R> the type of the result
 */
@FunctionalInterface
public interface DraftOperation<R> {
  R perform(Draft edit) throws Refusal;
}
