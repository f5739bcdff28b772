package io.registrar.tck.wire;

import io.registrar.spi.IncompatibleException;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import io.registrar.spi.StorageOption;
import io.registrar.spi.StorageProvider;
import io.registrar.spi.StorageSettings;
import io.registrar.spi.support.Deadline;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** Opens a {@link ScriptedStorage}, after it has checked the server and loaded its script. */
public final class ScriptedStorageProvider implements StorageProvider {
  public static final StorageOption<Integer> PORT =
      StorageOption.integer("scripted_port", "the port of the server", 1, 65_535);

  public static final StorageOption<ServerMistake> MISTAKE =
      StorageOption.of("scripted_mistake", "NAME", "what it does wrong", ServerMistake::valueOf);

  private static final String SYNC = "sync";

  @Override
  public String name() {
    return "scripted";
  }

  @Override
  public String description() {
    return "a small server that keeps scripts in memory: for the kit's own tests";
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
    InetSocketAddress server =
        new InetSocketAddress(InetAddress.getLoopbackAddress(), settings.get(PORT));
    ServerMistake mistake = settings.get(MISTAKE);
    WireClient scripts = new WireClient(server, WireServer.SCRIPTS);
    // Each storage has a script of its own, so that one which opens later does not mend it.
    LoadedScript script = new LoadedScript(scripts, WireLayout.nonce());
    Deadline end = Deadline.after(timeout);
    try {
      boolean syncs = !scripts.get(WireMessage.LATEST, end, SYNC).value(SYNC).equals("off");
      if (!syncs && mistake != ServerMistake.IGNORES_THAT_NOTHING_IS_SYNCED) {
        scripts.close();
        throw new IncompatibleException("the server at " + server + " does not sync");
      }
      script.load(end);
    } catch (IOException e) {
      scripts.close();
      throw scripts.unavailable("open", end, e);
    }
    return new ScriptedStorage(
        new WireClient(server, settings.workDirectory() + "/" + settings.registry().text()),
        script,
        mistake);
  }

  /** Gives a server the setting that {@code open} must refuse. */
  public static void turnSyncOff(WireServer server) throws IOException {
    WireClient client = new WireClient(server.address(), WireServer.SCRIPTS);
    try {
      client.write(Map.of(), Map.of(SYNC, "off"), Deadline.after(Duration.ofSeconds(20)));
    } finally {
      client.close();
    }
  }
}
