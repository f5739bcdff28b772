package io.registrar;

/**
 * An operation that depends on something outside its edit, such as the master's own state. Under
 * heavy load, other operations may be decided while the commit before theirs is still in flight;
 * this one never is. It may still run more than once, and sees the earlier operations of its own
 * batch.
 *
 * @param <R> the type of the result, which is never null
 */
@FunctionalInterface
public interface ImpureOperation<R> extends Operation<R> {}
