package io.registrar.log.internal.consensus.step;

/**
 * The lease that a replica holds.
 *
 * @param campaign the request that has won it
 * @param ticksLeft after how many more ticks it ends, unless it is renewed
 */
public record HeldLease(RequestId campaign, long ticksLeft) {}
