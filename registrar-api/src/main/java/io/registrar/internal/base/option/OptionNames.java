package io.registrar.internal.base.option;

import static java.util.stream.Collectors.joining;

import io.registrar.internal.base.value.ShownText;
import io.registrar.spi.OptionSpelling;
import java.util.Collection;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Matches what a caller gave with the options that a storage or the admin port has.
 *
 * @param owner whose options they are, for messages
 * @param known their names
 * @param spelling how the caller writes a name
 */
public record OptionNames(String owner, List<String> known, OptionSpelling spelling) {
  private static final Pattern BLANK = Pattern.compile("\\{(\\w*)}");

  /** A message in which {@code {name}} becomes that option, and {@code {}} the next value. */
  public static String spell(OptionSpelling spelling, String message, Object... values) {
    Iterator<String> texts = Stream.of(values).map(String::valueOf).iterator();
    UnaryOperator<String> fill = name -> name.isEmpty() ? texts.next() : spelling.of(name);
    return BLANK
        .matcher(message)
        .replaceAll(it -> Matcher.quoteReplacement(fill.apply(it.group(1))));
  }

  /** The name of an option that was written with {@code -} or {@code _} between words. */
  public static String normal(String written) {
    return written.replace('-', '_');
  }

  /**
   * The given texts by their options' names.
   *
   * @throws IllegalArgumentException if an option is unknown, or given twice
   */
  public Map<String, String> match(Map<String, String> given) {
    Map<String, String> texts = new HashMap<>();
    given.forEach(
        (written, text) -> {
          String name = known.contains(normal(written)) ? normal(written) : written;
          if (texts.put(name, text) != null) {
            throw new IllegalArgumentException(
                spelling.of(name) + " is given in two spellings; remove one");
          }
        });
    requireKnown(texts.keySet());
    return texts;
  }

  /** Refuses names that are not exactly those of options. */
  public void requireKnown(Set<String> names) {
    List<String> unknown = names.stream().filter(it -> !known.contains(it)).sorted().toList();
    if (!unknown.isEmpty()) {
      throw new IllegalArgumentException(
          owner + " has no option " + list(unknown) + "; it has " + list(known));
    }
  }

  private String list(Collection<String> names) {
    return names.isEmpty()
        ? "none"
        : names.stream().map(ShownText::of).map(spelling::of).collect(joining(", "));
  }
}
