package io.registrar;

import static java.util.concurrent.TimeUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.fixture.junit.Ids;
import io.registrar.fixture.junit.Search;
import io.registrar.fixture.junit.ThisRun;
import io.registrar.memory.InMemoryStorage;
import io.registrar.record.MasterInfo;
import io.registrar.record.RecordType;
import io.registrar.watch.Watch;
import java.util.List;
import java.util.Random;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Test;

class GeneratedWatchTest {
  record Note(String id, int round) {}

  private static final RecordType<Note> NOTE = RecordType.json("note", Note.class, Note::id);

  @Test
  @Search
  void anUpdateHasTheChangedRecordsInTheOrderOfTheirIds() throws Exception {
    long seed = ThisRun.seed(1);
    Random random = new Random(seed);
    BlockingQueue<Watch.Update<Note>> updates = new LinkedBlockingQueue<>();
    RegistrarOptions options =
        RegistrarOptions.leading(new MasterInfo("m", "", "", "")).types(List.of(NOTE)).build();
    try (Registrar registrar = Registrar.recover(new InMemoryStorage(), options);
        Watch unused = registrar.watch(NOTE, updates::add)) {
      assertThat(updates.poll(1, MINUTES)).as("the first update").isNotNull();
      for (int round = 0; round < ThisRun.cases(30, 1_000); round++) {
        int now = round;
        List<String> ids =
            random.ints(random.nextInt(1, 40), 0, 200).distinct().mapToObj(Ids::of).toList();
        registrar
            .applyAndWait(
                edit -> {
                  for (String id : ids) {
                    if (edit.get(NOTE, id).filter(it -> it.round() % 2 == 0).isPresent()) {
                      edit.remove(NOTE, id);
                    } else {
                      edit.put(NOTE, new Note(id, now));
                    }
                  }
                  return true;
                })
            .result();

        assertThat(updates.poll(1, MINUTES))
            .as("seed %d, round %d", seed, round)
            .extracting(update -> update.changes().stream().map(it -> it.key().id()).toList())
            .isEqualTo(ids.stream().sorted(Ids.ORDER).toList());
      }
    }
  }
}
