package io.registrar.tck.wire;

import io.registrar.spi.Storage;
import io.registrar.spi.StorageOption;
import io.registrar.spi.StorageProvider;
import io.registrar.spi.StorageSettings;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;

/** Opens a {@link WireStorage}. */
public class WireStorageProvider implements StorageProvider {
  /** The port of the server, on this machine. */
  public static final StorageOption<Integer> PORT =
      StorageOption.integer("wire_port", "the port of the server", 1, 65_535);

  @Override
  public String name() {
    return "wire";
  }

  @Override
  public String description() {
    return "a small server of keys and values on this machine: for the kit's own tests";
  }

  @Override
  public int contractVersion() {
    return 1;
  }

  @Override
  public List<StorageOption<?>> options() {
    return List.of(PORT);
  }

  @Override
  public Storage open(StorageSettings settings, Duration timeout) {
    InetSocketAddress server =
        new InetSocketAddress(InetAddress.getLoopbackAddress(), settings.get(PORT));
    // Each test has its own directory, which makes the space's name unique.
    return new WireStorage(
        new WireClient(server, settings.workDirectory() + "/" + settings.registry().text()));
  }
}
