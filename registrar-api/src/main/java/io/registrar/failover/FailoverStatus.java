package io.registrar.failover;

/**
 * [For embedders] The progress of agent re-registration since the recovery.
 *
 * @param recovered how many the recovery found registered
 * @param returned how many of them have re-registered
 * @param missing how many have neither re-registered nor been marked unreachable
 * @param limited how many of those are overdue but delayed by the rate limit
 * @param unreachable how many were marked unreachable
 * @param stopped whether too many were missing, so that none is marked
 */
public record FailoverStatus(
    int recovered, int returned, int missing, int limited, int unreachable, boolean stopped) {}
