package io.registrar.benchmark.scenario;

import io.registrar.benchmark.harness.Loopback;
import io.registrar.benchmark.harness.Measurements;
import io.registrar.benchmark.harness.SyncBaseline;
import io.registrar.benchmark.harness.Trial;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Replication and nothing else: a leader sends a block to two followers over TCP, all three sync
 * it, and the leader waits for the first answer. The followers are threads.
 */
final class BareQuorum {
  private static final int RECORD_BYTES = 325;

  private final Selector followers = Selector.open();
  private final ByteBuffer block = ByteBuffer.allocateDirect(1 << 20);
  private final ByteBuffer answers = ByteBuffer.allocateDirect(1024);
  private final SyncBaseline disk;
  private long sent;

  private BareQuorum(Path directory) throws IOException {
    disk = new SyncBaseline(directory);
    try (ServerSocketChannel server =
        ServerSocketChannel.open().bind(new InetSocketAddress(Loopback.HOST, 0))) {
      for (int i = 0; i < 2; i++) {
        SocketChannel.open(server.getLocalAddress())
            .setOption(StandardSocketOptions.TCP_NODELAY, true)
            .configureBlocking(false)
            .register(followers, SelectionKey.OP_READ, new AtomicLong());
        Socket leader = server.accept().socket();
        new Thread(() -> follow(leader, directory), "follower").start();
      }
    }
  }

  static void run(Trial trial) throws Exception {
    BareQuorum quorum = new BareQuorum(trial.directory());
    double seconds = trial.options().seconds / 4;
    rate(() -> quorum.replicate(1024), 2 * seconds);
    SyncBaseline.compare(trial, () -> quorum.replicate(1024));
    for (int callers : List.of(64, 1000)) {
      double three = callers * rate(() -> quorum.replicate(callers * RECORD_BYTES), seconds);
      double one = callers * rate(() -> quorum.disk.sync(callers * RECORD_BYTES), seconds);
      trial.report("share" + callers, three / one);
    }
  }

  private static double rate(SyncBaseline.Step step, double seconds) throws Exception {
    long start = System.nanoTime();
    long steps = 0;
    for (; Measurements.secondsSince(start) < seconds; steps++) {
      step.run();
    }
    return steps / Measurements.secondsSince(start);
  }

  private void replicate(int bytes) throws IOException {
    for (SelectionKey follower : followers.keys()) {
      block.clear().putInt(0, bytes).limit(Integer.BYTES + bytes);
      while (block.hasRemaining()) {
        ((SocketChannel) follower.channel()).write(block);
      }
    }
    sent++;
    disk.sync(bytes);
    for (long answered = 0; answered < sent; followers.selectedKeys().clear()) {
      followers.select();
      for (SelectionKey follower : followers.selectedKeys()) {
        int count = ((SocketChannel) follower.channel()).read(answers.clear());
        if (count < 0) {
          throw new EOFException("a follower has failed");
        }
        answered = Math.max(answered, ((AtomicLong) follower.attachment()).addAndGet(count));
      }
    }
  }

  /** Runs until the process ends. */
  private static void follow(Socket leader, Path directory) {
    try (leader;
        SyncBaseline file = new SyncBaseline(directory)) {
      leader.setTcpNoDelay(true);
      DataInputStream in = new DataInputStream(new BufferedInputStream(leader.getInputStream()));
      byte[] block = new byte[1 << 20];
      while (true) {
        int bytes = in.readInt();
        in.readFully(block, 0, bytes);
        file.sync(bytes);
        leader.getOutputStream().write(1);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
