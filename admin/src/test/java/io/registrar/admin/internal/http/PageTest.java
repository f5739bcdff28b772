package io.registrar.admin.internal.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.fixture.junit.Ids;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class PageTest {
  private static final List<String> IDS = Ids.sorted(21);

  /** Every other id, so that a page may also begin at one that is absent. */
  private static final List<String> ALL =
      IDS.stream().filter(id -> IDS.indexOf(id) % 2 == 1).toList();

  @Test
  void everyPageIsThePartOfTheListThatItsPlaceNames() {
    for (int limit = 1; limit <= ALL.size() + 1; limit++) {
      for (String id : IDS) {
        int through = (int) ALL.stream().filter(it -> Ids.ORDER.compare(it, id) <= 0).count();
        int below = (int) ALL.stream().filter(it -> Ids.ORDER.compare(it, id) < 0).count();
        assertThat(Page.of(ALL.stream(), it -> it, Optional.of(id), Optional.empty(), limit))
            .isEqualTo(part(through, through + limit));
        assertThat(Page.of(ALL.stream(), it -> it, Optional.empty(), Optional.of(id), limit))
            .isEqualTo(part(below - limit, below));
      }
      assertThat(Page.of(ALL.stream(), it -> it, Optional.empty(), Optional.of(""), limit))
          .isEqualTo(part(ALL.size() - limit, ALL.size()));
    }
  }

  private static Page<String> part(int from, int to) {
    int first = Math.max(0, from);
    return new Page<>(ALL.subList(first, Math.min(ALL.size(), to)), first, ALL.size());
  }
}
