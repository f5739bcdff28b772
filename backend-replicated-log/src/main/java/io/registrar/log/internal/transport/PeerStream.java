package io.registrar.log.internal.transport;

import io.registrar.internal.base.message.Causes;
import io.registrar.log.internal.transport.socket.AckDelay;
import io.registrar.log.internal.transport.socket.Connection;
import io.registrar.log.internal.transport.socket.ConnectionThreads;
import io.registrar.log.internal.transport.socket.NetworkLimits;
import io.registrar.log.internal.transport.socket.NetworkTiming;
import io.registrar.log.internal.transport.socket.Packet;
import io.registrar.log.paxos.MemberId;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * One connection to a member, with its send queue. Thread-safe.
 *
 * <p>The sender writes on its own thread while the write cannot block, which saves a context
 * switch. Otherwise the packet is queued, and a writer thread drains the queue.
 */
final class PeerStream {
  /** The number of consecutive checks that must find the peer silent. */
  private static final int BEATS = 2;

  /** More than the peer leaves unacknowledged, so that some of it must be under way. */
  private static final int BUSY_BYTES = 64 << 10;

  private final MemberId peer;
  private final Connection connection;
  private final Runnable leave;
  private final ConnectionThreads threads;
  private final NetworkLimits limits;
  private final Deque<Packet> waiting = new ArrayDeque<>();
  private long waitingBytes;

  /** Whether a thread is writing or about to. Always true while packets are queued. */
  private boolean writing;

  private Optional<String> ending = Optional.empty();
  private volatile long sent = System.nanoTime();
  private int silentBeats;

  /**
   * @param leave closes the connection, immediately or shortly after the last packet
   */
  PeerStream(
      MemberId peer,
      Connection connection,
      Runnable leave,
      ConnectionThreads threads,
      NetworkLimits limits) {
    this.peer = peer;
    this.connection = connection;
    this.leave = leave;
    this.threads = threads;
    this.limits = limits;
  }

  MemberId peer() {
    return peer;
  }

  /** Sends, or queues; false if there is no room, or the stream has ended. Never waits. */
  boolean send(Packet packet) {
    boolean atOnce;
    synchronized (this) {
      if (ending.isPresent()) {
        return false;
      }
      atOnce = !writing && connection.canWriteWithoutBlocking(packet);
      if (!atOnce) {
        if (waiting.size() >= limits.queueFrames()
            || waitingBytes + sizeOf(packet) > limits.queueBytes()) {
          return false;
        }
        waiting.add(packet);
        waitingBytes += sizeOf(packet);
        if (writing) {
          return true;
        }
      }
      writing = true;
    }
    if (atOnce) {
      write(packet);
      handOver();
    } else {
      writeOnAnotherThread();
    }
    return true;
  }

  /** Passes packets that were queued during a direct write to a thread that may block. */
  private void handOver() {
    synchronized (this) {
      if (ending.isPresent() || waiting.isEmpty()) {
        writing = false;
        return;
      }
    }
    writeOnAnotherThread();
  }

  private void writeOnAnotherThread() {
    if (!threads.start(this::drainQueue)) {
      end("no thread can be started to write to it");
    }
  }

  private void drainQueue() {
    for (Packet next = take(); next != null; next = take()) {
      write(next);
    }
  }

  private synchronized @Nullable Packet take() {
    if (ending.isPresent() || waiting.isEmpty()) {
      writing = false;
      return null;
    }
    Packet next = waiting.remove();
    waitingBytes -= sizeOf(next);
    return next;
  }

  private void write(Packet packet) {
    sent = System.nanoTime();
    try {
      connection.write(packet);
    } catch (IOException e) {
      end("it cannot be written to: " + Causes.message(e));
    }
  }

  /** Sends an acknowledgement if one is due. Called after each packet that was read. */
  void acknowledge() {
    if (connection.owesAcknowledgement()) {
      send(Packet.pulse());
    }
  }

  /**
   * Sends a keepalive if idle, and returns whether the peer is alive. Called periodically by one
   * thread.
   */
  boolean beat(NetworkTiming timing) {
    long now = System.nanoTime();
    // Queued packets will serve as the keepalive.
    if (now - sent > timing.pulse().toNanos() && isIdle()) {
      send(Packet.pulse());
    }
    // Two checks give the reader time to catch up after a pause of this process.
    silentBeats = now - connection.lastReadAt() > timing.silence().toNanos() ? silentBeats + 1 : 0;
    return silentBeats < BEATS;
  }

  private synchronized boolean isIdle() {
    return ending.isEmpty() && !writing;
  }

  /** Whether a new packet would have to wait for much that is queued or under way. */
  synchronized boolean isBusy() {
    return waitingBytes + connection.unacknowledged() > BUSY_BYTES;
  }

  AckDelay delay() {
    return connection.delay();
  }

  Duration silentFor(long now) {
    return Duration.ofNanos(now - connection.lastReadAt());
  }

  synchronized long bytesWaiting() {
    return waitingBytes;
  }

  /** The reason, if this side has closed the stream. */
  synchronized Optional<String> ending() {
    return ending;
  }

  /** Drops the queue, sends the reason if that cannot block, and closes. Idempotent. */
  void end(String why) {
    Packet last = Packet.text(Packet.Kind.REFUSED, why);
    boolean sendReason;
    synchronized (this) {
      if (ending.isPresent()) {
        return;
      }
      ending = Optional.of(why);
      waiting.clear();
      waitingBytes = 0;
      sendReason = !writing && connection.canWriteWithoutBlocking(last);
      writing = true;
    }
    if (sendReason) {
      try {
        connection.write(last);
      } catch (IOException e) {
        // The peer is already gone, so the reason cannot be delivered.
        connection.close();
      }
    }
    leave.run();
  }

  private static int sizeOf(Packet packet) {
    return packet.content().size() + Connection.HEADER_BYTES;
  }
}
