package io.registrar.log.paxos;

/**
 * [For embedders] The consensus state that summarizes all positions before {@link #begin}. The
 * bootstrap record provides the first base; each effective truncation entry carries the next.
 *
 * @param ensemble the ensemble that owns the log
 * @param begin the first position that is kept
 * @param membership the membership that governs {@code begin}
 * @param epoch the epoch in force just before {@code begin}; 0 if none was begun
 * @param version the version in force just before {@code begin}
 */
public record LogBase(
    EnsembleId ensemble, Position begin, Membership membership, long epoch, long version) {}
