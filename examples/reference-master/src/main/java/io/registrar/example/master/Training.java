package io.registrar.example.master;

import com.google.inject.Guice;
import io.registrar.example.master.flag.FlagReader;
import io.registrar.example.master.flag.MasterFlags;
import io.registrar.spi.StorageCatalog;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Leads once, with some agents, in a directory of its own and at any free port of the loopback
 * address, and ends. {@code java -XX:ArchiveClassesAtExit} keeps the classes that were loaded
 * meanwhile, ready for the next start.
 */
public final class Training {
  private static final int LEADS_WITHIN_SECONDS = 120;

  private Training() {}

  /** Takes no arguments, and heeds no variables. */
  public static void main(String[] arguments) throws Exception {
    Path directory = Files.createTempDirectory("registrar-training");
    try {
      lead("--work_dir=" + directory, "--port=0");
    } finally {
      OwnedDirectory.remove(directory);
    }
    System.exit(0); // whatever an idle thread of a library waits for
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
