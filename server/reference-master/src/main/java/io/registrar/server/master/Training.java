package io.registrar.server.master;

import com.google.inject.Guice;
import io.registrar.internal.base.disk.Directories;
import io.registrar.server.master.flag.FlagReader;
import io.registrar.server.master.flag.MasterFlags;
import io.registrar.spi.StorageCatalog;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * A training run for {@code java -XX:ArchiveClassesAtExit}, which archives the loaded classes for
 * faster startup. Leads in a temporary directory on a free loopback port, registers a few agents,
 * and exits.
 */
public final class Training {
  private static final int LEADS_WITHIN_SECONDS = 120;

  private Training() {}

  /** Ignores arguments and environment variables. */
  public static void main(String[] arguments) throws Exception {
    Path directory = Files.createTempDirectory("registrar-training");
    try {
      lead("--work_dir=" + directory, "--port=0");
    } finally {
      Directories.delete(directory);
    }
    System.exit(0); // do not wait for idle library threads
  }

  private static void lead(String... arguments) throws Exception {
    MasterFlags flags =
        new FlagReader(StorageCatalog.discover()).read(arguments, Map.of()).orElseThrow();
    try (Master master = Guice.createInjector(new MasterModule(flags)).getInstance(Master.class)) {
      URI address = master.start(RoleListener.NONE);
      master.leads().get(LEADS_WITHIN_SECONDS, TimeUnit.SECONDS);
      HttpWarmUp.register(address);
    }
  }
}
