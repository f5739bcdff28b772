package io.registrar.tck.wire;

import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import io.registrar.spi.StorageOption;
import io.registrar.spi.StorageProvider;
import io.registrar.spi.StorageSettings;
import io.registrar.spi.support.Deadline;
import io.registrar.tck.StorageTarget;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Opens a {@link BucketStorage}, and creates its registry if there is none. */
public final class BucketStorageProvider implements StorageProvider {
  public static final StorageOption<Integer> PORT =
      StorageOption.integer("bucket_port", "the port of the server", 1, 65_535);

  public static final StorageOption<WireMistake> MISTAKE =
      StorageOption.of("bucket_mistake", "NAME", "what it does wrong", WireMistake::valueOf);

  @Override
  public String name() {
    return "bucket";
  }

  @Override
  public String description() {
    return "a small server that is used like an object store: for the kit's own tests";
  }

  @Override
  public int contractVersion() {
    return 1;
  }

  @Override
  public List<StorageOption<?>> options() {
    return List.of(PORT, MISTAKE);
  }

  @Override
  public Storage open(StorageSettings settings, Duration timeout) throws StorageException {
    WireMistake mistake = settings.get(MISTAKE);
    WireClient client =
        client(settings.get(PORT), settings.workDirectory(), settings.registry().text());
    client.connectsForEver = mistake == WireMistake.CONNECTS_WITHOUT_A_TIMEOUT;
    Deadline end = Deadline.after(timeout);
    try {
      String epoch = client.get(WireMessage.LATEST, end, WireLayout.EPOCH).value(WireLayout.EPOCH);
      if (epoch.equals(WireMessage.ABSENT)) {
        client.write(
            mistake == WireMistake.CREATES_WITHOUT_A_CONDITION
                ? Map.of()
                : Map.of(WireLayout.EPOCH, WireMessage.ABSENT),
            Map.of(WireLayout.EPOCH, "0", WireLayout.HEAD, WireMessage.ABSENT),
            end);
      }
      return new BucketStorage(client, mistake);
    } catch (IOException e) {
      client.close();
      throw client.unavailable("open", end, e);
    }
  }

  /** The clean-up: the pages of all versions but the latest are gone from now on. */
  public static void forget(StorageTarget target) throws IOException {
    int port = Integer.parseInt(Objects.requireNonNull(target.options().get(PORT.name())));
    WireClient client = client(port, target.workDirectory(), target.registry().text());
    Deadline end = Deadline.after(Duration.ofSeconds(20));
    try {
      String head = client.get(WireMessage.LATEST, end, WireLayout.HEAD).value(WireLayout.HEAD);
      long latest = WireLayout.Head.parse(head).version();
      client.write(Map.of(), Map.of(BucketStorage.OLDEST, Long.toString(latest)), end);
    } finally {
      client.close();
    }
  }

  private static WireClient client(int port, Path directory, String registry) {
    return new WireClient(
        new InetSocketAddress(InetAddress.getLoopbackAddress(), port), directory + "/" + registry);
  }
}
