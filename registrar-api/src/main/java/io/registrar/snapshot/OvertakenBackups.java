package io.registrar.snapshot;

import io.registrar.Refusal;
import io.registrar.RegistryEdit;
import io.registrar.record.RecordType;
import io.registrar.record.Registry;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.slf4j.LoggerFactory;

/**
 * The backups from before a rollback, whose versions are higher than those of newer backups. Stored
 * only while there are any, so that the next leader orders them alike.
 *
 * @param places by file name, the version that counts instead of the one inside
 */
record OvertakenBackups(Map<String, Long> places) {
  private static final String ID = "all";
  private static final RecordType<OvertakenBackups> TYPE =
      RecordType.json("registrar-overtaken-backups", OvertakenBackups.class, all -> ID);

  /** Keeps the record small. Any others are placed anew, just before each new backup. */
  private static final int MAX_STORED = 500;

  OvertakenBackups {
    places = places == null ? Map.of() : Map.copyOf(places);
  }

  /** Places every earlier backup before the one that was just made at version {@code newest}. */
  static OvertakenBackups among(Map<Path, Long> earlier, long newest, Registry registry) {
    Map<String, Long> known = stored(registry);
    Map<String, Long> places = new HashMap<>();
    earlier.forEach(
        (file, version) -> {
          long place = Math.min(known.getOrDefault(name(file), version), newest - 1);
          if (place != version) {
            places.put(name(file), place);
          }
        });
    return new OvertakenBackups(places);
  }

  private static Map<String, Long> stored(Registry registry) {
    try {
      return registry.get(TYPE, ID).map(OvertakenBackups::places).orElse(Map.of());
    } catch (IllegalArgumentException e) {
      LoggerFactory.getLogger(OvertakenBackups.class).warn("{}; it is replaced", e.getMessage());
      return Map.of();
    }
  }

  List<Path> oldestFirst(Map<Path, Long> versions) {
    Comparator<Path> byPlace =
        Comparator.comparing(file -> places.getOrDefault(name(file), versions.get(file)));
    return versions.keySet().stream()
        .sorted(byPlace.thenComparing(versions::get).thenComparing(Comparator.naturalOrder()))
        .toList();
  }

  void writeTo(RegistryEdit edit) throws Refusal {
    edit.remove(TYPE, ID); // a put decodes the record that it replaces
    if (!places.isEmpty()) {
      Map<String, Long> some = new HashMap<>();
      places.keySet().stream()
          .sorted()
          .limit(MAX_STORED)
          .forEach(it -> some.put(it, places.get(it)));
      edit.put(TYPE, new OvertakenBackups(some));
    }
  }

  private static String name(Path file) {
    return String.valueOf(file.getFileName());
  }
}
