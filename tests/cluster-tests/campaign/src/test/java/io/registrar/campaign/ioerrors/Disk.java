package io.registrar.campaign.ioerrors;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;

/** The faulty disk of one case, by way of the preloaded {@code io-errors.c}. */
record Disk(Path home) {
  Path directory() {
    return home.resolve("disk");
  }

  /** Where LevelDB keeps the registry's files. */
  Path levelDb() {
    return directory().resolve("registry.leveldb/registry.db");
  }

  /** Without the zeros that the native engine allocates ahead. */
  int manifestBytes() throws IOException {
    String name = Files.readString(levelDb().resolve("CURRENT")).strip();
    byte[] manifest = Files.readAllBytes(levelDb().resolve(name));
    int end = manifest.length;
    while (end > 0 && manifest[end - 1] == 0) {
      end--;
    }
    return end;
  }

  void beginTrace() throws IOException {
    Files.createFile(home.resolve("trace"));
  }

  /** A line for each call since then: the call, the file and the thread. */
  List<String> trace() throws IOException {
    return Files.readAllLines(home.resolve("trace"));
  }

  void arm(Case fault) throws IOException {
    String plan =
        String.join(
            " ",
            Integer.toString(fault.error().number()),
            fault.spread().name().toLowerCase(Locale.ROOT),
            Integer.toString(fault.skip()),
            fault.site().call(),
            fault.site().file(),
            fault.site().thread());
    // The library must never read half a plan.
    Files.move(Files.writeString(home.resolve("plan.new"), plan), home.resolve("plan"));
  }

  void lift() throws IOException {
    Files.delete(home.resolve("plan"));
  }

  boolean hasStruck() {
    return Files.exists(home.resolve("failed"));
  }

  int failedCalls() throws IOException {
    return Files.readAllLines(home.resolve("failed")).size();
  }
}
