package io.registrar.cluster;

import static io.registrar.cluster.PutBackSite.kind;
import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.cluster.PutBackSite.Item;
import io.registrar.record.Migration;
import io.registrar.record.RecordType;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A kind is put back whichever names it has had since the backup. */
@Tag("slow")
class PutBackThroughChainsTest {
  private static final int MIGRATIONS = 3;

  @TempDir private Path home;

  /**
   * What each migration does to one kind, as a letter: it skips (s), converts (c) or renames (r).
   */
  private record Chain(String steps) {
    static List<Chain> all() {
      List<String> all = List.of("");
      for (int i = 0; i < MIGRATIONS; i++) {
        all = all.stream().flatMap(it -> Stream.of(it + "s", it + "c", it + "r")).toList();
      }
      return all.stream().map(Chain::new).toList();
    }

    RecordType<Item> typeAfter(int number) {
      return kind(steps + "-" + steps.chars().limit(number).filter(it -> it == 'r').count());
    }

    Migration addTo(Migration migration) {
      int number = migration.number();
      return steps.charAt(number - 1) == 's'
          ? migration
          : migration.convert(
              typeAfter(number - 1),
              typeAfter(number),
              it -> new Item(it.id(), it.text() + number));
    }
  }

  @Test
  void eachKindAloneGetsWhatTheMigrationsMadeOfItsRecords() throws Exception {
    try (PutBackSite site = new PutBackSite(home)) {
      deploy(site, 0);
      for (Chain chain : Chain.all()) {
        site.put(chain.typeAfter(0), Map.of("a", "good"));
      }
      site.backUp("monday");
      deploy(site, MIGRATIONS);

      for (Chain chain : Chain.all()) {
        RecordType<Item> today = chain.typeAfter(MIGRATIONS);
        Map<String, String> good = site.texts(today);
        assertThat(good).containsOnlyKeys("a");
        site.put(today, Map.of("a", "bad", "b", "added"));

        site.putBack(
            0, "~/monday --kind=%1$s --remove_added --save=~/%1$s".formatted(today.kind()));

        assertThat(site.texts(today)).as("%s", chain).isEqualTo(good);
      }
    }
  }

  private static void deploy(PutBackSite site, int newest) throws Exception {
    site.deploy(
        Chain.all().stream().<RecordType<?>>map(it -> it.typeAfter(newest)).toList(),
        IntStream.rangeClosed(1, newest)
            .mapToObj(PutBackThroughChainsTest::migration)
            .toArray(Migration[]::new));
  }

  private static Migration migration(int number) {
    Migration migration = Migration.of(number, "step " + number);
    for (Chain chain : Chain.all()) {
      migration = chain.addTo(migration);
    }
    return migration;
  }
}
