package io.registrar.internal.elector.definition;

import io.registrar.Operation;
import java.util.function.Function;

/**
 * The parts of a {@code NamedOperation}, which does not show them to embedders.
 *
 * @param named that object, whose identity tells it from another of the same name
 */
public record Definition<I, R>(
    Object named,
    String name,
    Values<I> inputs,
    Values<R> results,
    Function<I, Operation<R>> body) {}
