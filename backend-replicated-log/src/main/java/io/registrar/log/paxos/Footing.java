package io.registrar.log.paxos;

/**
 * [For embedders] A log's snapshot metadata: its base and the range of its snapshot. The positions
 * from {@code base.begin()} to {@code through} hold all snapshot chunks, the commits interleaved
 * with them, and the truncation entry (the cut). A replica that has them needs no earlier entries.
 *
 * @param base summarizes all earlier positions
 * @param through the position of the cut; for a bootstrap record, which needs no snapshot, the
 *     position before {@code begin}
 */
public record Footing(LogBase base, Position through) {}
