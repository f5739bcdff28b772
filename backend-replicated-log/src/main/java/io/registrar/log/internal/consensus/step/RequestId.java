package io.registrar.log.internal.consensus.step;

/** A caller-chosen id that matches a result to its request. Never reused. */
public record RequestId(long number) {}
