package io.registrar.tck.wire;

import io.registrar.internal.base.thread.Daemons;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageOption;
import io.registrar.spi.StorageProvider;
import io.registrar.spi.StorageSettings;
import io.registrar.spi.UnavailableException;
import io.registrar.spi.support.Deadline;
import io.registrar.tck.StorageTarget;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;

/** Opens a {@link WireStorage} with a {@link MistakenClient}, and reaches the server to do so. */
public class MistakenClientProvider implements StorageProvider {
  public static final StorageOption<String> MISTAKE =
      StorageOption.text("wire_mistake", "NAME", "a ClientMistake");

  /** Keeps what has leaked from the garbage collector, which would close it. */
  private static final Queue<WireClient> LEAKED = new ConcurrentLinkedQueue<>();

  @Override
  public String name() {
    return "wire";
  }

  @Override
  public String description() {
    return "a client with one mistake: for the kit's own tests";
  }

  @Override
  public int contractVersion() {
    return 1;
  }

  @Override
  public List<StorageOption<?>> options() {
    return List.of(WireStorageProvider.PORT, MISTAKE);
  }

  @Override
  public Storage open(StorageSettings settings, Duration timeout) throws UnavailableException {
    ClientMistake mistake = ClientMistake.valueOf(settings.get(MISTAKE));
    Deadline end = Deadline.after(timeout);
    WireClient probe = client(settings);
    MistakenClient client = client(settings);
    try {
      probe.get(WireMessage.LATEST, end, WireLayout.EPOCH);
      client.get(WireMessage.LATEST, end, WireLayout.HEAD);
      if (mistake == ClientMistake.OPEN_RESETS_THE_GUARD) {
        client.resetGuard(end);
      }
      probe.close();
      return new WireStorage(client);
    } catch (IOException e) {
      if (mistake == ClientMistake.CUT_OPEN_LEAVES_A_CONNECTION) {
        LEAKED.add(probe);
      } else {
        probe.close();
      }
      if (mistake == ClientMistake.REFUSED_OPEN_LEAVES_A_THREAD && e instanceof ConnectException) {
        Executors.newFixedThreadPool(1, Daemons.named("connector")).execute(() -> {});
      }
      throw client.unavailable("open", end, e);
    }
  }

  /** Compacts the log of this registry. */
  public static void forget(StorageTarget target) throws Exception {
    MistakenClient client =
        client(
            StorageSettings.read(
                target.newProvider(), target.registry(), target.workDirectory(), target.options()));
    try {
      client.compact(Deadline.after(Duration.ofSeconds(20)));
    } finally {
      client.close();
    }
  }

  private static MistakenClient client(StorageSettings settings) {
    return new MistakenClient(
        new InetSocketAddress(
            InetAddress.getLoopbackAddress(), settings.get(WireStorageProvider.PORT)),
        settings.workDirectory() + "/" + settings.registry().text(),
        ClientMistake.valueOf(settings.get(MISTAKE)));
  }
}
