package io.registrar.internal.tools.flag;

import io.registrar.internal.elector.settings.SettledStart;
import io.registrar.spi.RegistryName;
import java.nio.file.Files;
import java.util.Map;

/**
 * Finds the slips in the flags that would start an empty registry. They show only at the start,
 * because until then the program may name the registry.
 */
public final class StartCheck {
  private final boolean hasStrayName;
  private final boolean hasWorkDirectory;

  public StartCheck(FlagTexts texts, Map<String, String> environment) {
    hasStrayName =
        texts.known.named("name").isEmpty()
            && namesAnother(environment.getOrDefault("REGISTRAR_NAME", ""));
    hasWorkDirectory = texts.find(FlagTexts.WORK_DIR).isPresent();
  }

  /** A Docker link to a container named registrar sets the variable too, to a path. */
  private static boolean namesAnother(String text) {
    return !text.isBlank() && !text.contains("/") && !text.equals(RegistryName.DEFAULT.text());
  }

  /**
   * @return the same start
   * @throws IllegalArgumentException with one line about the slip
   */
  public SettledStart passed(SettledStart start) {
    if (hasStrayName && !start.isNamed()) {
      throw new IllegalArgumentException(
          "this program does not read the environment's REGISTRAR_NAME; name the registry with"
              + " REGISTRAR_REGISTRY_NAME or --registry_name. If it was started like this"
              + " before, its records are under the name 'registry'");
    }
    if (start.storage().equals("in_memory") && hasWorkDirectory && Files.exists(start.witness())) {
      throw new IllegalArgumentException(
          "--registry=in_memory keeps nothing, but "
              + start.witness()
              + " shows that this work directory belongs to a stored registry; choose the storage"
              + " that this file names, or leave out --work_dir");
    }
    return start;
  }
}
