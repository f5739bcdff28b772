package io.registrar.benchmark.peer;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.alipay.remoting.rpc.RpcServer;
import com.alipay.sofa.jraft.Closure;
import com.alipay.sofa.jraft.Iterator;
import com.alipay.sofa.jraft.JRaftUtils;
import com.alipay.sofa.jraft.Node;
import com.alipay.sofa.jraft.RaftGroupService;
import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.core.StateMachineAdapter;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.entity.Task;
import com.alipay.sofa.jraft.error.RaftError;
import com.alipay.sofa.jraft.option.NodeOptions;
import com.alipay.sofa.jraft.rpc.RaftRpcServerFactory;
import com.alipay.sofa.jraft.rpc.impl.BoltRpcServer;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotWriter;
import io.registrar.benchmark.harness.Loopback;
import io.registrar.benchmark.harness.SampleAgents;
import io.registrar.benchmark.harness.Subprocess;
import java.io.BufferedOutputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.ObjectOutputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CountDownLatch;

/** A SOFAJRaft node with its default, synced log. Its state is a sorted map. */
final class JraftMember extends StateMachineAdapter {
  private final Map<String, byte[]> records = new ConcurrentSkipListMap<>();
  private final CountDownLatch leading = new CountDownLatch(1);
  private final Node node;

  /** Listens at the port, whichever its id names. Takes no snapshots if the interval is 0. */
  JraftMember(String self, int port, String members, Path directory, int snapshotSeconds)
      throws IOException {
    PeerId id = PeerId.parsePeer(self);
    Path data = Files.createDirectories(directory.resolve("member-" + id.getPort()));
    NodeOptions options = new NodeOptions();
    options.setInitialConf(JRaftUtils.getConfiguration(members));
    options.setElectionPriority(id.getPriority());
    options.setLogUri(data.resolve("log").toString());
    options.setRaftMetaUri(data.resolve("meta").toString());
    options.setFsm(this);
    if (snapshotSeconds > 0) {
      options.setSnapshotUri(data.resolve("snapshot").toString());
      options.setSnapshotIntervalSecs(snapshotSeconds);
    }
    // The library's factory would listen on every address.
    BoltRpcServer server = new BoltRpcServer(new RpcServer(Loopback.HOST, port, true));
    RaftRpcServerFactory.addRaftRequestProcessors(server);
    node = new RaftGroupService("benchmark", id, options, server).start();
  }

  /** A follower. */
  public static void main(String[] arguments) throws IOException {
    new JraftMember(
        arguments[0],
        Integer.parseInt(arguments[1]),
        arguments[2],
        Path.of(arguments[3]),
        Integer.parseInt(arguments[4]));
    Subprocess.exitWithParent();
  }

  static byte[] entry(SampleAgents agents, long write) {
    byte[] key = agents.id(write).getBytes(UTF_8);
    byte[] value = agents.value(write);
    return ByteBuffer.allocate(1 + key.length + value.length)
        .put((byte) key.length)
        .put(key)
        .put(value)
        .array();
  }

  void awaitLeading() throws InterruptedException {
    leading.await();
  }

  CompletableFuture<Status> append(byte[] entry) {
    CompletableFuture<Status> applied = new CompletableFuture<>();
    node.apply(
        new Task(
            ByteBuffer.wrap(entry),
            status -> {
              if (status.isOk()) {
                applied.complete(status);
              } else {
                applied.completeExceptionally(new IOException(status.toString()));
              }
            }));
    return applied;
  }

  @Override
  public void onLeaderStart(long term) {
    leading.countDown();
  }

  @Override
  public void onApply(Iterator entries) {
    for (; entries.hasNext(); entries.next()) {
      ByteBuffer entry = entries.getData().duplicate();
      byte[] key = new byte[entry.get()];
      byte[] value = new byte[entry.remaining() - key.length];
      entry.get(key).get(value);
      records.put(new String(key, UTF_8), value);
      if (entries.done() != null) {
        entries.done().run(Status.OK());
      }
    }
  }

  /** Copies the map, and writes it on another thread, as the library's examples advise. */
  @Override
  public void onSnapshotSave(SnapshotWriter writer, Closure done) {
    Map<String, byte[]> copy = new HashMap<>(records);
    CompletableFuture.runAsync(
        () -> {
          try (FileOutputStream file = new FileOutputStream(writer.getPath() + "/records");
              ObjectOutputStream out = new ObjectOutputStream(new BufferedOutputStream(file))) {
            out.writeObject(copy);
            out.flush();
            file.getFD().sync();
            writer.addFile("records");
            done.run(Status.OK());
          } catch (IOException e) {
            done.run(new Status(RaftError.EIO, "%s", e));
          }
        });
  }
}
