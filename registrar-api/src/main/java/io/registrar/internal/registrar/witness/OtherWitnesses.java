package io.registrar.internal.registrar.witness;

import io.registrar.Witness;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;

/**
 * The witnesses beside a registry's own. An embedder's witness is named after its registry, so a
 * mistyped or lost name finds none, and only the others show that the directory is not new.
 * Thread-safe.
 */
public final class OtherWitnesses {
  /** A closed elector's file stays, because a program may run its registries one after another. */
  private static final Set<Path> OF_THIS_PROCESS = ConcurrentHashMap.newKeySet();

  /** By identity, so that it holds for one elector, and not for a later one on the same file. */
  private static final Set<Witness> NAMED_BY_SETTING =
      Collections.synchronizedSet(Collections.newSetFromMap(new WeakHashMap<>()));

  private OtherWitnesses() {}

  /** Notes that this process knows the witness's registry, so the file is no sign of a slip. */
  public static void noteOwn(Witness witness) {
    OF_THIS_PROCESS.add(witness.file().toAbsolutePath().normalize());
  }

  /** Notes that the registry's name comes from a setting, or is the default for want of one. */
  public static void noteNamedBySetting(Witness witness) {
    NAMED_BY_SETTING.add(witness);
  }

  /** Refuses to create a registry whose name may be a slip. */
  static void requireNoneBeside(Witness own) throws UnfitRegistryException {
    List<Path> others = NAMED_BY_SETTING.contains(own) ? beside(own.file()) : List.of();
    if (!others.isEmpty()) {
      throw new UnfitRegistryException(
          "the storage has no registry named '"
              + String.valueOf(own.file().getFileName()).replaceFirst("\\.witness$", "")
              + "', and this work directory belongs to another registry (see "
              + others.stream().map(Path::toString).collect(Collectors.joining(", "))
              + "); check --registry_name, or registrar.name in Spring Boot. For a new, empty"
              + " registry, use a new work directory. To share this one, stop its other masters,"
              + " move their witnesses away until the new registry is created, and put them back",
          null);
    }
  }

  private static List<Path> beside(Path own) {
    Path directory = own.toAbsolutePath().resolveSibling("");
    try (Stream<Path> files = Files.list(directory)) {
      return files
          .filter(file -> file.toString().endsWith(".witness"))
          .filter(file -> !OF_THIS_PROCESS.contains(file.normalize()))
          .sorted()
          .toList();
    } catch (NoSuchFileException e) {
      return List.of();
    } catch (IOException | UncheckedIOException e) { // a master needs no right to list it
      LoggerFactory.getLogger(OtherWitnesses.class)
          .warn("cannot look for other registries' witnesses in {}: {}", directory, e.toString());
      return List.of();
    }
  }
}
