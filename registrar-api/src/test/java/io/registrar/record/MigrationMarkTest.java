package io.registrar.record;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.fixture.junit.Ids;
import io.registrar.spi.RecordKey;
import java.util.List;
import org.junit.jupiter.api.Test;

class MigrationMarkTest {
  private static final List<String> KINDS = List.of("a", "b");
  private static final MigrationMark BEGUN = new MigrationMark(0, 1, KINDS, "", "");

  @Test
  void theCursorMovesInTheOrderOfTheRecords() {
    List<RecordKey> keys =
        KINDS.stream()
            .flatMap(kind -> Ids.sorted(20).stream().map(id -> new RecordKey(kind, id)))
            .toList();
    for (int at = 0; at < keys.size(); at++) {
      MigrationMark mark = BEGUN.past(keys.get(at));

      assertThat(keys.stream().filter(mark::hasPassed)).isEqualTo(keys.subList(0, at + 1));
      assertThat(keys.stream().filter(key -> mark.leadsTo(BEGUN.past(key))))
          .isEqualTo(keys.subList(at, keys.size()));
    }
  }
}
