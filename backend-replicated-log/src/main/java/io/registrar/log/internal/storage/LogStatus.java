package io.registrar.log.internal.storage;

import io.registrar.log.internal.consensus.model.Ballot;
import io.registrar.log.paxos.EnsembleId;
import io.registrar.log.paxos.Footing;
import io.registrar.log.paxos.Member;
import io.registrar.log.paxos.Position;
import io.registrar.log.paxos.StopReason;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * A summary of the readable contents of a store.
 *
 * @param member the id and incarnation that wrote it; empty if nothing is readable
 * @param ensemble the log's ensemble; empty before bootstrap
 * @param starts how often this incarnation has started
 * @param promised the promised ballot; lower ones are rejected
 * @param begin the first retained position; 0 without entries
 * @param chosen every position through this one is known to be chosen
 * @param end the last retained position; 0 without entries
 * @param footing the snapshot that the log starts with, if it was truncated or fetched
 * @param votesAfter the replica votes on positions after this one; empty if it does not vote
 * @param retired why the replica has stopped permanently, if it has
 * @param segments the segments in order
 * @param records the number of readable records
 * @param damaged all damaged regions; empty for an intact store
 */
public record LogStatus(
    Optional<Member> member,
    Optional<EnsembleId> ensemble,
    long starts,
    Ballot promised,
    Position begin,
    Position chosen,
    Position end,
    Optional<Footing> footing,
    Optional<Position> votesAfter,
    Optional<StopReason> retired,
    List<Segment> segments,
    long records,
    List<DamagedRegion> damaged) {
  /** Copies the lists. */
  public LogStatus {
    segments = List.copyOf(segments);
    damaged = List.copyOf(damaged);
  }

  /**
   * One segment file.
   *
   * @param file its path
   * @param number its number, starting at 1
   * @param firstSequence the sequence of its first record
   * @param bytes its size
   */
  public record Segment(Path file, long number, long firstSequence, long bytes) {}
}
