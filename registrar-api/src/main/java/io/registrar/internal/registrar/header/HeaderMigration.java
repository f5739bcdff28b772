package io.registrar.internal.registrar.header;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.registrar.record.Migration;
import io.registrar.record.MigrationMark;
import io.registrar.record.MigrationNote;
import io.registrar.record.Migrator;
import io.registrar.record.Records;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Repeats the numbers of the {@code MigrationMark} in the header, which a master checks before it
 * fences, reads or follows. A stored format: never rename a component.
 *
 * @param seals of the latest {@link MigrationNote}s, each with its number, because 2.0.0 keeps this
 *     field as it is while it raises the numbers
 * @param latest the beginning of the last of those notes, for messages; percent-encoded, because a
 *     header is read and written fastest as plain ASCII
 */
public record HeaderMigration(
    int done, int begun, @Nullable String seals, @Nullable String latest) {
  /** Few, because every commit carries them. */
  private static final int SEALS = 8;

  private static final int LATEST_BYTES = 160;
  private static final Pattern NOT_PLAIN = Pattern.compile("[^ -~]|[\"\\\\%+]");

  /** The feature level of a migrated registry, which keeps out releases that know no migrations. */
  public static final int LEVEL = 2;

  public static final HeaderMigration NONE = new HeaderMigration(0, 0, null, null);

  public static HeaderMigration of(Records records) {
    MigrationMark mark = MigrationMark.in(records);
    List<MigrationNote> notes =
        IntStream.rangeClosed(mark.begun() - SEALS + 1, mark.begun())
            .mapToObj(number -> MigrationNote.in(records, number))
            .flatMap(Optional::stream)
            .toList();
    if (notes.isEmpty()) {
      return new HeaderMigration(mark.done(), mark.begun(), null, null);
    }
    return new HeaderMigration(
        mark.done(),
        mark.begun(),
        notes.stream().map(MigrationNote::seal).collect(Collectors.joining(" ")),
        beginningOf(notes.get(notes.size() - 1).words()));
  }

  private static String beginningOf(String words) {
    StringBuilder plain = new StringBuilder();
    for (int next : words.codePoints().toArray()) {
      if (plain.length() >= LATEST_BYTES) {
        return plain + "...";
      }
      String letter = Character.toString(next);
      plain.append(NOT_PLAIN.matcher(letter).matches() ? URLEncoder.encode(letter, UTF_8) : letter);
    }
    return plain.toString();
  }

  /** Empty if that migration is too old, or 2.0.0 has begun it. */
  public Optional<String> sealOf(int number) {
    return Arrays.stream(Objects.toString(seals, "").split(" "))
        .filter(it -> it.startsWith(number + ":"))
        .findFirst();
  }

  private Optional<String> difference(Migration ours) {
    return sealOf(ours.number())
        .filter(seal -> MigrationNote.of(ours).stream().noneMatch(it -> it.seal().equals(seal)))
        .map(seal -> MigrationNote.difference(wordsFor(seal, ours.number()), ours));
  }

  private String wordsFor(String seal, int number) {
    return latest != null && Objects.toString(seals).endsWith(seal)
        ? URLDecoder.decode(latest, UTF_8)
        : "the one that 'registrar get " + MigrationNote.KIND + " " + number + "' shows";
  }

  /** Why a program with these migrations cannot use the records; empty if it can. */
  public Optional<String> misfit(List<Migration> known) {
    int newest = Migrator.newest(known);
    if (begun > newest) {
      return Optional.of(
          "the records have had the application's migration "
              + begun
              + ", and this program knows "
              + (newest == 0 ? "no migration" : "those up to " + newest)
              + "; deploy a version that has it");
    }
    if (!known.isEmpty() && done + 1 < known.get(0).number()) {
      return Optional.of(
          "the records need the application's migration "
              + (done + 1)
              + ", which this program no longer has; first let a version lead that has it");
    }
    return known.stream().map(this::difference).flatMap(Optional::stream).findFirst();
  }
}
