package io.registrar.leader.internal.call;

import io.registrar.Operation;
import io.registrar.leader.NamedOperation;
import java.util.function.Function;

/** The parts of a {@link NamedOperation}, which does not show them to embedders. */
public record Definition<I, R>(
    NamedOperation<I, R> named,
    String name,
    Values<I> inputs,
    Values<R> results,
    Function<I, Operation<R>> body) {}
