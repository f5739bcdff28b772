package io.registrar.internal.registrar.edit;

/**
 * An operation with effects outside its edit. It runs at most once, on the committed state, and in
 * a batch of its own: it is never decided ahead, and no other operation can make it run again.
 *
 * @param <R> the type of the result
 */
public interface SoleOperation<R> extends DraftOperation<R> {}
