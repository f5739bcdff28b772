package io.registrar.log.sim;

import java.util.List;

/**
 * Faults drawn from the seed at the rates of the settings. Each injected fault is recorded as a
 * {@link Decision}.
 */
final class SeededFaults implements FaultSource {
  private final Settings settings;
  private final RandomStream network;
  private final RandomStream ambush;
  private final RandomStream disks;
  private final RandomStream rivals;
  private final RandomStream answers;
  private final List<Decision> written;
  private boolean quiet;

  SeededFaults(long seed, Settings settings, List<Decision> written) {
    this.settings = settings;
    this.network = RandomStream.of(seed, "network");
    this.ambush = RandomStream.of(seed, "ambush");
    this.disks = RandomStream.of(seed, "disks");
    this.rivals = RandomStream.of(seed, "rivals");
    this.answers = RandomStream.of(seed, "answers");
    this.written = written;
  }

  @Override
  public void quiet() {
    quiet = true;
  }

  @Override
  public MessageFault message(int from, int to, long ordinal, Traffic traffic) {
    MessageFault fault = quiet ? MessageFault.PLAIN : draw(traffic);
    if (fault.kind() != MessageFault.Kind.PLAIN) {
      written.add(new Decision.OnMessage(from, to, ordinal, fault));
    }
    return fault;
  }

  private MessageFault draw(Traffic traffic) {
    if (traffic == Traffic.MEMBERSHIP && rivals.perMille(settings.rivalPerMille())) {
      return new MessageFault(MessageFault.Kind.RIVAL, rivals.between(0, 2_000));
    }
    if (traffic.answers() && answers.perMille(settings.staleAnswerPerMille())) {
      return new MessageFault(MessageFault.Kind.STALE, answers.oneOf(1, 1, 2, 4));
    }
    if (traffic.decides() && ambush.perMille(settings.ambushPerMille())) {
      return new MessageFault(MessageFault.Kind.CUT, Partition.draw(ambush, settings.processes()));
    }
    int roll = network.below(1000);
    if (roll < settings.lossPerMille()) {
      return new MessageFault(MessageFault.Kind.LOST, 0);
    }
    roll -= settings.lossPerMille();
    if (roll < settings.latePerMille()) {
      return new MessageFault(MessageFault.Kind.LATE, network.between(10, settings.lateMillis()));
    }
    roll -= settings.latePerMille();
    if (roll < settings.stashPerMille()) {
      return new MessageFault(
          MessageFault.Kind.LATE, network.between(settings.lateMillis(), settings.stashMillis()));
    }
    roll -= settings.stashPerMille();
    return roll < settings.twicePerMille()
        ? new MessageFault(MessageFault.Kind.TWICE, network.between(1, settings.stashMillis()))
        : MessageFault.PLAIN;
  }

  @Override
  public long sync(int node, long ordinal, long now) {
    if (quiet || !disks.perMille(settings.slowSyncPerMille())) {
      return 1;
    }
    long millis = disks.between(2, settings.slowSyncMillis());
    written.add(new Decision.OnSync(node, ordinal, millis));
    return millis;
  }
}
