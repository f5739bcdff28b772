package io.registrar.tck.network;

import io.registrar.internal.Daemons;
import io.registrar.tck.Faults;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/** The network of one trial: every connection passes its {@link Ambush}. Loopback only. */
final class AmbushProxy implements AutoCloseable {
  final Ambush ambush;
  private final InetSocketAddress engine;
  private final Optional<Faults.ErrorReply> errors;
  private final ServerSocket listener;
  private final Set<AmbushedLink> links = ConcurrentHashMap.newKeySet();
  private final CompletableFuture<Boolean> healed = new CompletableFuture<>();
  private volatile Fate.Sequel trouble = Fate.Sequel.NONE;
  private volatile boolean forged;

  AmbushProxy(InetSocketAddress engine, Ambush ambush, Optional<Faults.ErrorReply> errors)
      throws IOException {
    this.errors = errors;
    this.engine = engine;
    this.ambush = ambush;
    listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    Daemons.start("proxy-" + listener.getLocalPort(), this::accept);
  }

  InetSocketAddress address() {
    return (InetSocketAddress) listener.getLocalSocketAddress();
  }

  /** Begins the outage or the silence of the fate, if it has one. */
  void spreadFrom(AmbushedLink struck) {
    trouble = ambush.fate.sequel;
    if (isOut()) {
      links.stream().filter(link -> !link.equals(struck)).forEach(AmbushedLink::cut);
    }
  }

  /** Begins an outage without waiting for an exchange. */
  void strikeBetweenExchanges() {
    trouble = Fate.Sequel.OUTAGE;
    cutAll();
    ambush.strikeNow();
  }

  void cutAll() {
    links.forEach(AmbushedLink::cut);
  }

  /** The error that the fate gives in answer to this request; no bytes for none. */
  byte[] errorFor(byte[] request) {
    if (ambush.fate.sequel != Fate.Sequel.ERROR) {
      return new byte[0];
    }
    byte[] error = errors.orElseThrow().to(request.clone());
    forged = error.length > 0;
    return error;
  }

  /** False if the fate has an error, and none fitted the exchange. */
  boolean hasDoneItsPart() {
    return forged || ambush.fate.sequel != Fate.Sequel.ERROR;
  }

  /** Ends the outage or silence. A held request stays held. */
  void heal() {
    healed.complete(true);
  }

  void awaitEndOfSilence() {
    if (trouble == Fate.Sequel.SILENCE) {
      healed.join();
    }
  }

  void forget(AmbushedLink link) {
    links.remove(link);
  }

  /** Lets everything through that waits. */
  void giveWay() {
    ambush.disarm();
    heal();
    ambush.resumed.complete(true);
    ambush.released.complete(true);
  }

  @Override
  public void close() throws IOException {
    listener.close();
    cutAll();
    giveWay();
  }

  private boolean isOut() {
    return trouble == Fate.Sequel.OUTAGE && !healed.isDone();
  }

  private void accept() {
    while (!listener.isClosed()) {
      try {
        AmbushedLink link = new AmbushedLink(this, listener.accept());
        links.add(link);
        if (isOut() || listener.isClosed()) {
          link.cut();
        } else {
          link.start(engine);
        }
      } catch (IOException e) {
        // The listener was closed, and the loop ends; or one connection failed, and the next may
        // not.
        continue;
      }
    }
  }
}
