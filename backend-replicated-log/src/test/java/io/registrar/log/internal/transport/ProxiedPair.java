package io.registrar.log.internal.transport;

import io.registrar.tck.fault.Direction;
import io.registrar.tck.fault.TcpProxy;
import java.io.IOException;

/** Two members that reach each other through proxies alone, so that one way can be held. */
public final class ProxiedPair implements AutoCloseable {
  public final TestPeer one;
  public final TestPeer two;

  /** Where two dials one. */
  public final TcpProxy toOne;

  /** Where one dials two. */
  public final TcpProxy toTwo;

  private ProxiedPair(TestPeer one, TestPeer two) throws IOException {
    this.one = one;
    this.two = two;
    toOne = TcpProxy.to(one.address());
    toTwo = TcpProxy.to(two.address());
    one.network.addresses().put(one.id, toOne.address());
    two.network.addresses().put(two.id, toTwo.address());
    one.network.addresses().put(two.id, toTwo.address());
    TestPeer.awaitBoth(one, two);
  }

  public static ProxiedPair between(TestPeer one, TestPeer two) throws IOException {
    return new ProxiedPair(one, two);
  }

  /** From now on no byte goes from one to two; the other way all do, and nobody is told. */
  void holdFromOneToTwo() {
    toTwo.hold(Direction.TO_SERVER);
    toOne.hold(Direction.TO_CLIENT);
  }

  public void heal() {
    toOne.heal();
    toTwo.heal();
  }

  @Override
  public void close() throws IOException {
    heal();
    one.close();
    two.close();
    toOne.close();
    toTwo.close();
  }
}
