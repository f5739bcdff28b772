package io.registrar.log.internal.runtime;

import io.registrar.log.internal.consensus.message.Envelope;
import io.registrar.log.internal.consensus.message.Message;
import io.registrar.log.internal.consensus.model.Ballot;
import io.registrar.log.internal.consensus.model.DurableProgress;
import io.registrar.log.internal.consensus.model.DurableRecord;
import io.registrar.log.internal.consensus.model.Entry;
import io.registrar.log.internal.consensus.step.ReplicaEvent;
import io.registrar.log.internal.consensus.step.RequestResult;
import io.registrar.log.paxos.Footing;
import io.registrar.log.paxos.LogBase;
import io.registrar.log.paxos.Member;
import io.registrar.log.paxos.Membership;
import io.registrar.log.paxos.Position;
import io.registrar.log.replica.ReplicaStatus;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Judges all that leaves a replica by what the stores have synced at that moment. It knows nothing
 * of the sequence numbers by which the code under test decides.
 */
public final class SyncRules {
  private record Slot(Position position, Ballot ballot) {}

  private final Map<Slot, Set<Member>> voters = new HashMap<>();
  private final Map<Position, Entry> chosen = new HashMap<>();
  private final Set<String> judged;
  private final int quorum;

  /** Adds the name of each kind of event that it judges to the set. */
  public SyncRules(int members, Set<String> judged) {
    this.quorum = members / 2 + 1;
    this.judged = judged;
  }

  public static void require(boolean holds, String otherwise, Object about) {
    if (!holds) {
      throw new AssertionError(otherwise + ": " + about);
    }
  }

  void synced(DurableRecord durable, RecordFacts disk) {
    judged.add("stored " + durable.getClass().getSimpleName());
    if (durable instanceof DurableRecord.Accepted it) {
      Set<Member> votes =
          voters.computeIfAbsent(
              new Slot(it.position(), it.vote().ballot()), slot -> new HashSet<>());
      votes.add(disk.started().orElseThrow().member());
      if (votes.size() >= quorum) {
        chosen.putIfAbsent(it.position(), it.vote().entry());
      }
    }
  }

  public void sends(Envelope sent, RecordFacts disk) {
    judged.add("sent " + sent.message().getClass().getSimpleName());
    DurableProgress shown = sent.progress();
    require(
        disk.has(new DurableRecord.Started(sent.from(), shown.start()))
            && disk.promises(shown.promised())
            && disk.reaches(shown.end())
            && isBacked(sent.message(), sent.from(), disk),
        "sent before its sync",
        sent);
  }

  private boolean isBacked(Message message, Member from, RecordFacts disk) {
    if (message instanceof Message.Accepted it) {
      return voters.getOrDefault(new Slot(it.position(), it.ballot()), Set.of()).contains(from);
    } else if (message instanceof Message.Promise it) {
      return disk.promises(it.ballot())
          && it.accepted().stream()
              .allMatch(vote -> disk.has(new DurableRecord.Accepted(it.position(), vote)));
    } else if (message instanceof Message.Rejected it) {
      return disk.promises(it.promised());
    } else if (message instanceof Message.PromiseIs it) {
      return disk.promises(it.promised());
    } else if (message instanceof Message.EndIs it) {
      return disk.reaches(it.end());
    } else if (message instanceof Message.Heartbeat it) {
      return isChosen(it.chosen());
    } else if (message instanceof Message.Entries it) {
      reads(it.from(), it.entries());
    } else if (message instanceof Message.Holding it) {
      return disk.hasAny(
          durable ->
              durable instanceof DurableRecord.Held held
                  && held.founding().attempt() == it.attempt());
    } else if (message instanceof Message.Begin it) {
      return disk.has(new DurableRecord.Begun(it.founding()));
    }
    return true;
  }

  private boolean isChosen(Position position) {
    return position.equals(Position.ZERO) || chosen.containsKey(position);
  }

  public void reads(Position from, List<Entry> entries) {
    Position at = from;
    for (Entry entry : entries) {
      require(entry.equals(chosen.get(at)), "read, but not synced by a quorum", at);
      at = at.next();
    }
  }

  public void answers(ReplicaEvent answer) {
    Position position = Position.ZERO;
    if (answer instanceof ReplicaEvent.Acquired it) {
      position = it.position();
    } else if (answer instanceof ReplicaEvent.Readable it) {
      position = it.position();
    } else if (answer instanceof ReplicaEvent.Settled it
        && it.result() instanceof RequestResult.Taken taken) {
      judged.add("answered Taken");
      position = taken.position();
    }
    judged.add("answered " + answer.getClass().getSimpleName());
    require(isChosen(position), "answered before a quorum's sync", answer);
  }

  /** Older files may be deleted, so a checkpoint must say what they say, and no more. */
  void checkpoint(List<DurableRecord> checkpoint, RecordFacts written) {
    judged.add("checkpoint");
    RecordFacts said = new RecordFacts();
    checkpoint.forEach(said::add);
    require(
        said.started().equals(written.started())
            && said.promised().equals(written.promised())
            && said.footing().equals(written.footing())
            && !said.hasAny(
                durable ->
                    durable instanceof DurableRecord.ChosenThrough it
                        && !written.reaches(it.position())),
        "a checkpoint differs from the records before it",
        checkpoint);
  }

  void truncates(Footing footing, RecordFacts disk) {
    judged.add("truncation");
    require(disk.hasStoodOn(footing), "truncated before its sync", footing);
  }

  public void replays(Footing footing, RecordFacts disk) {
    require(disk.hasStoodOn(footing), "replayed before its sync", footing);
  }

  /** The ensemble's file beside a store without a log would be taken for a lost log. */
  public void remembers(Membership membership, RecordFacts disk) {
    require(
        disk.footing().isPresent() && disk.reaches(membership.since()),
        "remembered before its sync",
        membership);
  }

  public void publishes(ReplicaStatus status, RecordFacts disk, Optional<Membership> remembered) {
    require(
        disk.started().filter(it -> it.member().equals(status.member())).isPresent()
            && (disk.votes() || !status.votes())
            && (status.base().isEmpty()
                || status.base().map(LogBase::membership).equals(remembered)),
        "published before its sync",
        status);
  }
}
