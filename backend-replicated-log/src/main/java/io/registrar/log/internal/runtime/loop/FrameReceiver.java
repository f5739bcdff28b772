package io.registrar.log.internal.runtime.loop;

import io.registrar.internal.base.thread.Reports;
import io.registrar.log.internal.consensus.message.EnvelopeCodec;
import io.registrar.log.internal.consensus.message.EnvelopeCodec.Sender;
import io.registrar.log.internal.consensus.step.Input;
import io.registrar.log.internal.transport.PeerNetwork;
import io.registrar.log.paxos.Bytes;
import io.registrar.log.paxos.EnsembleId;
import io.registrar.log.paxos.Member;
import io.registrar.log.paxos.MemberId;
import java.io.IOException;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Queues network input for the replica's thread. Thread-safe. */
final class FrameReceiver implements PeerNetwork.Receiver {
  private static final Logger LOG = LoggerFactory.getLogger(FrameReceiver.class);

  private final Mailbox mailbox;
  private final ReplicaListener listener;
  private final ReplicaDriver driver;
  private final LastHeard lastHeard;

  FrameReceiver(
      Mailbox mailbox, ReplicaListener listener, ReplicaDriver driver, LastHeard lastHeard) {
    this.mailbox = mailbox;
    this.listener = listener;
    this.driver = driver;
    this.lastHeard = lastHeard;
  }

  @Override
  public void received(MemberId from, Bytes frame) {
    if (PeerNote.isNote(frame)) {
      mailbox.offer(() -> onNote(from, PeerNote.read(frame)), frame.size());
    } else {
      Optional<Sender> sender = EnvelopeCodec.sender(frame);
      sender.ifPresent(claimed -> lastHeard.received(from, claimed));
      mailbox.offer(() -> onMessage(from, sender, frame), frame.size());
    }
  }

  private void onMessage(MemberId from, Optional<Sender> sender, Bytes frame) throws IOException {
    if (sender.isPresent() && isOtherLog(sender.get().ensemble()) && listener.ignoresOtherLogs()) {
      driver.ignoreOtherLog(from);
    } else {
      driver.step(new Input.Received(from, frame));
    }
  }

  private boolean isOtherLog(EnsembleId theirs) {
    return driver.ensemble().filter(ours -> !ours.equals(theirs)).isPresent();
  }

  private void onNote(MemberId from, PeerNote note) {
    if (driver.ensemble().filter(note.ensemble()::equals).isPresent()) {
      listener.onNote(from, note.content());
    }
  }

  @Override
  public void ended(Member member) {
    mailbox.put(
        () -> {
          Reports.add(() -> LOG.info("the process of member {} has ended", member.id().value()));
          driver.step(new Input.Ended(member));
        });
  }
}
