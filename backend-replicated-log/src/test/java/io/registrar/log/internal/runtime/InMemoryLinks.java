package io.registrar.log.internal.runtime;

import io.registrar.log.internal.port.AddressBook;
import io.registrar.log.internal.transport.PeerNetwork;
import io.registrar.log.paxos.Bytes;
import io.registrar.log.paxos.MemberId;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Between replicas of this JVM: frames are handed over at once, unless a member is cut off. */
public final class InMemoryLinks {
  private final Map<MemberId, PeerNetwork.Receiver> connected = new ConcurrentHashMap<>();
  private final Set<MemberId> cut = ConcurrentHashMap.newKeySet();

  /** From now on nothing reaches this member, and nothing comes from it. */
  public void cut(MemberId member) {
    cut.add(member);
  }

  public void mend(MemberId member) {
    cut.remove(member);
  }

  /** What a member sends and receives by. */
  public PeerNetwork at(MemberId self) {
    return new End(self);
  }

  private final class End implements PeerNetwork {
    private final MemberId self;
    private final AddressBook addresses = new AddressBook();

    End(MemberId self) {
      this.self = self;
    }

    @Override
    public void start(Receiver receiver) {
      connected.put(self, receiver);
    }

    @Override
    public void send(MemberId to, Bytes frame) {
      Receiver receiver = connected.get(to);
      if (receiver != null && !cut.contains(to) && !cut.contains(self)) {
        receiver.received(self, frame);
      }
    }

    @Override
    public AddressBook addresses() {
      return addresses;
    }

    @Override
    public void close() {
      connected.remove(self);
    }
  }
}
