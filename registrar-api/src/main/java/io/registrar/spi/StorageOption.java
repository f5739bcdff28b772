package io.registrar.spi;

import io.registrar.internal.base.option.UseOtherOptionException;
import io.registrar.internal.base.value.PathText;
import io.registrar.internal.base.value.ShownText;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * [For backend authors] A typed option of a storage provider or a master. It parses its own value,
 * so only the command line handles text. Declare it as a constant; a provider passes it to {@link
 * StorageSettings#get}.
 *
 * @param <T> the type of the parsed value
 */
public final class StorageOption<T> {
  private static final Pattern NAME = Pattern.compile("[a-z][a-z0-9]*(_[a-z0-9]+)*");

  private final String name;
  private final String placeholder;
  private final String description;
  private final Function<String, T> reader;
  private final @Nullable String defaultText;

  private StorageOption(
      String name,
      String placeholder,
      String description,
      Function<String, T> reader,
      @Nullable String defaultText) {
    if (!NAME.matcher(name).matches()) {
      throw new IllegalArgumentException(
          "an option's name must be words of a-z and 0-9 joined by _; got '" + name + "'");
    }
    this.name = name;
    this.placeholder = placeholder;
    this.description = description;
    this.reader = reader;
    this.defaultText = defaultText;
  }

  /**
   * An option of any type.
   *
   * @param name words of {@code a-z0-9} joined by {@code _}, beginning with the provider's name
   * @param placeholder the value's label in {@code --help}, such as {@code PATH}
   * @param description one sentence for {@code --help}
   * @param reader parses the text, and throws {@link IllegalArgumentException} saying what is wrong
   *     with it
   */
  public static <T> StorageOption<T> of(
      String name, String placeholder, String description, Function<String, T> reader) {
    return new StorageOption<>(name, placeholder, description, reader, null);
  }

  /** An option whose value is its text. */
  public static StorageOption<String> text(String name, String placeholder, String description) {
    return of(name, placeholder, description, Function.identity());
  }

  /**
   * A file or directory, in which {@code ~}, {@code $HOME}, quotes and {@code file:} are
   * understood.
   */
  public static StorageOption<Path> path(String name, String description) {
    return of(name, "PATH", description, PathText::parse);
  }

  /** A duration as {@link DurationText} reads it, more than zero. */
  public static StorageOption<Duration> duration(String name, String description) {
    return of(name, "DURATION", description, StorageOption::readDuration);
  }

  /** A whole number from {@code least} to {@code most}. */
  public static StorageOption<Integer> integer(
      String name, String description, int least, int most) {
    return of(name, "N", description, text -> readInteger(text, least, most));
  }

  /** An enum constant, displayed in lower case and parsed case-insensitively. */
  public static <E extends Enum<E>> StorageOption<E> choice(
      String name, String description, Class<E> type) {
    return of(name, choices(type), description, text -> readChoice(text, type));
  }

  /** A copy of this option with a default value, which must parse. */
  public StorageOption<T> orElse(String text) {
    Objects.requireNonNull(reader.apply(text));
    return new StorageOption<>(name, placeholder, description, reader, text);
  }

  /** The name, with {@code _} between words. */
  public String name() {
    return name;
  }

  /** The value's label in {@code --help}. */
  public String placeholder() {
    return placeholder;
  }

  /** One sentence for {@code --help}. */
  public String description() {
    return description;
  }

  /** The default value as text, if any. */
  public Optional<String> defaultText() {
    return Optional.ofNullable(defaultText);
  }

  /**
   * Reads a text as this option's value.
   *
   * @throws IllegalArgumentException naming the option, and saying what is wrong with the text
   */
  public T read(String text) {
    return read(text, OptionSpelling.FLAGS);
  }

  /** As {@link #read(String)}, for a caller that spells options in its own way. */
  public T read(String text, OptionSpelling spelling) {
    try {
      return Objects.requireNonNull(reader.apply(text));
    } catch (NumberFormatException e) { // Java's message does not say what was expected
      throw refusal(spelling.of(name), text, "a whole number is needed; got '" + text + "'", e);
    } catch (IllegalArgumentException e) {
      String why =
          e instanceof UseOtherOptionException other
              ? other.message(spelling)
              : Objects.toString(e.getMessage(), e.toString());
      throw refusal(spelling.of(name), text, why, e);
    }
  }

  /** Stack traces show the cause too, so one that says too much is replaced. */
  private static IllegalArgumentException refusal(
      String setting, String value, String why, IllegalArgumentException cause) {
    String safe = ShownText.in(why, value);
    boolean mayStay = cause instanceof UseOtherOptionException || !ShownText.hasSecret(value);
    return new IllegalArgumentException(
        setting + ": " + safe, mayStay ? cause : new IllegalArgumentException(safe));
  }

  @Override
  public String toString() {
    return OptionSpelling.FLAGS.of(name);
  }

  private static Duration readDuration(String text) {
    Duration duration = DurationText.parse(text);
    if (duration.isZero()) {
      throw new IllegalArgumentException("a duration of more than zero is needed; got " + text);
    }
    return duration;
  }

  private static int readInteger(String text, int least, int most) {
    try {
      int number = Integer.parseInt(text.strip());
      if (number >= least && number <= most) {
        return number;
      }
    } catch (NumberFormatException e) {
      throw new IllegalArgumentException(wholeNumber(text, least, most), e);
    }
    throw new IllegalArgumentException(wholeNumber(text, least, most));
  }

  private static String wholeNumber(String text, int least, int most) {
    return "a whole number from " + least + " to " + most + " is needed; got '" + text + "'";
  }

  private static <E extends Enum<E>> E readChoice(String text, Class<E> type) {
    for (E constant : type.getEnumConstants()) {
      if (constant.name().equalsIgnoreCase(text.strip())) {
        return constant;
      }
    }
    throw new IllegalArgumentException(
        "one of " + choices(type) + " is needed; got '" + text + "'");
  }

  private static <E extends Enum<E>> String choices(Class<E> type) {
    StringBuilder names = new StringBuilder();
    for (E constant : type.getEnumConstants()) {
      names.append(names.isEmpty() ? "" : "|").append(constant.name().toLowerCase(Locale.ROOT));
    }
    return names.toString();
  }
}
