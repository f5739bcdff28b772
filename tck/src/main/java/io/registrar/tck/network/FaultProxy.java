package io.registrar.tck.network;

import io.registrar.internal.base.thread.Daemons;
import io.registrar.tck.Faults;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/** The network of one trial: every connection passes its {@link FaultInjector}. Loopback only. */
final class FaultProxy implements AutoCloseable {
  final FaultInjector injector;
  private final InetSocketAddress engine;
  private final Optional<Faults.ErrorReply> errors;
  private final ServerSocket listener;
  private final Set<FaultyLink> links = ConcurrentHashMap.newKeySet();
  private final CompletableFuture<Boolean> healed = new CompletableFuture<>();
  private final BacklogFillers backlog = new BacklogFillers();
  private final CompletableFuture<Boolean> stoppedAccepting = new CompletableFuture<>();
  private volatile Fate.Aftermath trouble = Fate.Aftermath.NONE;
  private volatile boolean errorSent;
  private volatile boolean used;

  FaultProxy(InetSocketAddress engine, FaultInjector injector, Optional<Faults.ErrorReply> errors)
      throws IOException {
    this.errors = errors;
    this.engine = engine;
    this.injector = injector;
    listener = new ServerSocket();
    if (injector.fault == Fate.PEER_STOPS_READING) {
      // The kernel would let this buffer grow until it holds a whole batch.
      listener.setReceiveBufferSize(2 * FaultInjector.STREAM_BYTES);
    }
    listener.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), BacklogFillers.SIZE);
    Daemons.start("proxy-" + listener.getLocalPort(), this::accept);
  }

  InetSocketAddress address() {
    return (InetSocketAddress) listener.getLocalSocketAddress();
  }

  /** Begins the outage or the silence of the fault, if it has one. */
  void spreadFrom(FaultyLink injected) {
    trouble = injector.fault.aftermath;
    if (isOut()) {
      links.stream().filter(link -> !link.equals(injected)).forEach(FaultyLink::cut);
    }
  }

  /** Begins a silence without waiting for an exchange. */
  void fallSilent() {
    trouble = Fate.Aftermath.SILENCE;
  }

  /** Begins an outage without waiting for an exchange. */
  void injectBetweenExchanges() {
    trouble = Fate.Aftermath.OUTAGE;
    cutAll();
    injector.injectNow();
  }

  /** Begins an outage in which attempts to connect get no answer. */
  void silenceTheHost() throws IOException {
    backlog.add(1, address()); // makes the accepting thread stop
    stoppedAccepting.join();
    backlog.add(BacklogFillers.SIZE + 1, address());
    injectBetweenExchanges();
  }

  /** Whether a client has connected. */
  boolean wasUsed() {
    return used;
  }

  void cutAll() {
    links.forEach(FaultyLink::cut);
  }

  /** The error that the fault gives in answer to this request; no bytes for none. */
  byte[] errorFor(byte[] request) {
    if (injector.fault.aftermath != Fate.Aftermath.ERROR) {
      return new byte[0];
    }
    byte[] error = errors.orElseThrow().to(request.clone());
    errorSent = error.length > 0;
    return error;
  }

  /** Returns false if the fault requires an error reply and none was sent. */
  boolean sentErrorIfRequired() {
    return errorSent || injector.fault.aftermath != Fate.Aftermath.ERROR;
  }

  /** Ends the outage or silence. A held request stays held. */
  void heal() {
    healed.complete(true);
  }

  void awaitEndOfSilence() {
    if (trouble == Fate.Aftermath.SILENCE) {
      healed.join();
    }
  }

  void forget(FaultyLink link) {
    links.remove(link);
  }

  /** Lets everything through that waits. */
  void releaseAll() {
    injector.disarm();
    heal();
    injector.resumed.complete(true);
    injector.released.complete(true);
  }

  @Override
  public void close() throws IOException {
    listener.close();
    cutAll();
    releaseAll();
    backlog.close();
  }

  private boolean isOut() {
    return trouble == Fate.Aftermath.OUTAGE && !healed.isDone();
  }

  private void accept() {
    while (!listener.isClosed()) {
      try {
        Socket client = listener.accept();
        if (backlog.discard(client)) {
          stoppedAccepting.complete(true);
          healed.join();
          continue;
        }
        used = true;
        FaultyLink link = new FaultyLink(this, client);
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
