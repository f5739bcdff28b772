package io.registrar.campaign;

import io.registrar.campaign.check.Delays;
import io.registrar.campaign.check.History;
import io.registrar.campaign.check.Violation;
import io.registrar.campaign.cluster.Cluster;
import io.registrar.campaign.cluster.Conversation;
import io.registrar.campaign.cluster.Master;
import io.registrar.campaign.cluster.TermEnd;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Judges the log while a trial's faults last: the leader keeps its lease, and writes go on. */
final class Vigil {
  /** Holds a change of leader on disks that crawl. */
  private static final Duration LONGEST_PAUSE = Duration.ofSeconds(25);

  /** For the reports of the delays that came just before a term's end. */
  private static final int REPORTS_MILLIS = 1_000;

  private final History history;
  private final Delays delays;
  private final Schedule schedule;
  private final Master leader;
  private final CompletableFuture<TermEnd> end;
  private final List<Conversation> sound;
  private final List<String> processes;
  private final boolean needsAll;
  private final long began;
  private Verdict verdict = Verdict.KEPT;

  /** What became of the leader's term. */
  enum Verdict {
    KEPT,
    HANDED_OVER,
    EXCUSED
  }

  /**
   * @param matter all masters but a minority that the trial may stop or cut off
   */
  Vigil(Striker striker, Master leader, Conversation term, List<Master> matter) {
    Cluster cluster = striker.cluster();
    history = cluster.judges().history();
    delays = cluster.judges().delays();
    schedule = striker.schedule();
    this.leader = leader;
    end = term.termEnd();
    sound = matter.stream().flatMap(it -> it.conversation().stream()).toList();
    processes =
        Stream.concat(matter.stream().map(String::valueOf), Stream.of(Delays.CAMPAIGN)).toList();
    needsAll = matter.size() < cluster.masters().size();
    began = history.now();
  }

  Verdict verdict() {
    return verdict;
  }

  /** Blocks until a write is acknowledged after this, or until nothing is left to judge. */
  void keepUntil(CompletableFuture<?> enough) {
    CompletableFuture<Long> since = enough.thenApply(it -> history.now());
    while (true) {
      history.requireNoViolation();
      if (verdict == Verdict.KEPT && end.isDone()) {
        verdict = judge(end.join());
      }
      // A deposed master exits, and with the trial's victim that makes a majority.
      if ((needsAll && verdict != Verdict.KEPT)
          || history.lastAcknowledgement() > since.getNow(Long.MAX_VALUE)) {
        return;
      }
      requireWrites();
      schedule.after(100).join();
    }
  }

  @Override
  public String toString() {
    long now = history.now();
    return verdict
        + "; the machine took "
        + delays.lost(processes, began, now) / 1000
        + " of "
        + (now - began) / 1000
        + " ms";
  }

  private Verdict judge(TermEnd how) {
    if (how.isHandOver()) {
      return Verdict.HANDED_OVER;
    }
    schedule.after(REPORTS_MILLIS).join();
    history.requireNoViolation(); // a lack of memory is the better explanation
    Optional<String> excuse =
        sound.stream().allMatch(it -> it.termEnd() == end || it.hasRunSince(how.at()))
            ? delays.excuse(processes, how.at())
            : Optional.of("a standby still stands still");
    if (excuse.isEmpty()) {
      throw new Violation(
          leader + " has stopped leading, although it reached a majority",
          "at " + how.at() / 1000 + " ms: " + how.explanation(),
          "the machine took "
              + delays.lost(processes, began, how.at()) / 1000
              + " ms at most from "
              + processes
              + " since "
              + began / 1000
              + " ms");
    }
    schedule.note("the end of " + leader + "'s term is excused: " + excuse.get());
    return Verdict.EXCUSED;
  }

  private void requireWrites() {
    long last = Math.max(began, history.lastAcknowledgement());
    long limit = TimeUnit.MICROSECONDS.convert(LONGEST_PAUSE);
    long now = history.now();
    if (now - last <= limit) {
      return;
    }
    schedule.after(REPORTS_MILLIS).join();
    long lost = delays.lost(processes, last, now);
    if (now - last - lost > limit && history.lastAcknowledgement() <= last) {
      throw new Violation(
          "no write is acknowledged, although a majority can talk and sync",
          "for " + (now - last) / 1000 + " ms, of which the machine took " + lost / 1000 + " ms");
    }
  }
}
