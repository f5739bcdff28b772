package io.registrar.server.master.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.registrar.Operation;
import io.registrar.Outcome;
import io.registrar.Registrar;
import io.registrar.RegistrarOptions;
import io.registrar.memory.InMemoryStorage;
import io.registrar.record.MasterInfo;
import io.registrar.record.RecordType;
import io.registrar.record.Registry;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A conditional write takes effect only while what its client has read is still current. */
class SeenVersionTest {
  record Note(String id, String text) {
    static final RecordType<Note> TYPE = RecordType.json("note", Note.class, Note::id);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void ofTwoWritesThatSawOneVersionOnlyTheFirstIsApplied(boolean oneRecord) throws Exception {
    var options = RegistrarOptions.leading(new MasterInfo("m", "", "", "")).build();
    try (Registrar registrar = Registrar.recover(new InMemoryStorage(), options)) {
      Registry seen = registrar.registry();
      Operation<Boolean> first = put("first", seen.version(), seen, oneRecord);
      Operation<Boolean> second = put("second", seen.version(), seen, oneRecord);

      assertThat(registrar.applyAndWait(first)).isInstanceOf(Outcome.Applied.class);
      assertThat(registrar.applyAndWait(second)).isInstanceOf(Outcome.Refused.class);

      Registry now = registrar.registry();
      for (long other : new long[] {now.version() - 1, now.version() + 1}) {
        assertThatThrownBy(() -> put("late", other, now, oneRecord))
            .hasMessageContaining("read again");
      }
    }
  }

  private static Operation<Boolean> put(String text, long seen, Registry now, boolean oneRecord) {
    Operation<Boolean> put =
        edit -> {
          edit.put(Note.TYPE, new Note("a", text));
          return true;
        };
    SeenVersion version = new SeenVersion(Optional.of(seen));
    return oneRecord
        ? version.unchanged(now, Note.TYPE, "a", put)
        : version.unchanged(now, Note.TYPE, put);
  }
}
