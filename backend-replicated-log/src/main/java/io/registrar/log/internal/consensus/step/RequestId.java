package io.registrar.log.internal.consensus.step;

/** The caller's name for something that it asked for; the answer carries it. Never used twice. */
public record RequestId(long number) {}
