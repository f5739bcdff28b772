package io.registrar.cli;

import io.registrar.internal.base.message.Causes;
import io.registrar.internal.base.option.OptionTexts;
import io.registrar.spi.RegistryName;
import io.registrar.spi.StorageCatalog;
import io.registrar.spi.StorageOption;
import io.registrar.spi.StorageProvider;
import io.registrar.spi.StorageSettings;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import picocli.CommandLine.Model.ArgGroupSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;

/**
 * [Internal] A verb's {@code --registry} flag and the options of every storage on the class path.
 */
public final class StorageFlags {
  private static final String REGISTRY = "--registry";

  private final StorageCatalog catalog;
  private final CommandSpec verb;

  public StorageFlags(CommandSpec verb, StorageCatalog catalog) {
    this.verb = verb;
    this.catalog = catalog;
  }

  /** Declares the flags for a verb that needs a storage. Call it once. */
  public void declareRequired() {
    declare(registry().required(true));
  }

  /** Declares the flags for a verb whose storage is optional. Call it once. */
  void declareOptional() {
    declare(registry());
  }

  private OptionSpec.Builder registry() {
    return OptionSpec.builder(REGISTRY)
        .arity("1")
        .type(String.class)
        .paramLabel("NAME")
        .description("The storage: " + names() + ".");
  }

  private void declare(OptionSpec.Builder registry) {
    verb.addOption(registry.build());
    for (StorageProvider provider : catalog.providers()) {
      if (!provider.options().isEmpty()) {
        ArgGroupSpec.Builder group =
            ArgGroupSpec.builder()
                .validate(false)
                .heading("%n" + REGISTRY + "=" + provider.name() + ":%n");
        provider.options().forEach(option -> group.addArg(optionSpec(option)));
        verb.addArgGroup(group.build());
      }
    }
  }

  /** Whether a storage was chosen. */
  boolean areGiven() {
    return verb.findOption(REGISTRY).getValue() != null;
  }

  /**
   * The storage that was chosen.
   *
   * @throws ParameterException if there is none of this name, or its options are wrong
   * @throws CannotRunException if it was written for another version of the contract
   */
  public StorageProvider provider() throws CannotRunException {
    try {
      StorageProvider provider =
          OptionTexts.storageIn(catalog).read(verb.findOption(REGISTRY).getValue());
      // Parse the options now, to report an invalid one before anything is opened.
      StorageSettings.read(provider, RegistryName.DEFAULT, Path.of(""), options());
      return provider;
    } catch (IllegalArgumentException e) {
      throw new ParameterException(verb.commandLine(), Causes.message(e), e);
    } catch (IllegalStateException e) {
      throw new CannotRunException(Causes.message(e), e);
    }
  }

  /** The storage options that were given, unparsed, by name. */
  public Map<String, String> options() {
    Map<String, String> given = new TreeMap<>();
    for (StorageProvider provider : catalog.providers()) {
      for (StorageOption<?> option : provider.options()) {
        String text = verb.findOption(option.toString()).getValue();
        if (text != null) {
          given.put(option.name(), text);
        }
      }
    }
    return given;
  }

  private String names() {
    return catalog.providers().stream()
        .map(StorageProvider::name)
        .collect(Collectors.joining(", "));
  }

  private static OptionSpec optionSpec(StorageOption<?> option) {
    String preset = option.defaultText().map(text -> " (default " + text + ")").orElse("");
    return OptionSpec.builder(option.toString())
        .arity("1")
        .type(String.class)
        .paramLabel(option.placeholder())
        // Third-party text: escape percent signs, which the formatter would interpret.
        .description((option.description() + preset).replace("%", "%%"))
        .build();
  }
}
