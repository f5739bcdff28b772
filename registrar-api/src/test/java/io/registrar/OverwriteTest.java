package io.registrar;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.registrar.memory.InMemoryStorage;
import io.registrar.record.AuditEntry;
import io.registrar.record.MasterInfo;
import io.registrar.record.RecordType;
import io.registrar.snapshot.SnapshotFile;
import io.registrar.spi.Capability;
import io.registrar.spi.CommitUnknownException;
import io.registrar.spi.IncompatibleException;
import io.registrar.spi.Snapshot;
import io.registrar.spi.Storage;
import io.registrar.testing.ForwardingStorage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A restore in place, cut off after every commit. */
class OverwriteTest {
  private static final Duration LONG = Duration.ofMinutes(1);

  record Note(String id, String text) {
    static final RecordType<Note> TYPE = RecordType.json("note", Note.class, Note::id);
  }

  @TempDir private Path work;
  private final InMemoryStorage storage = new InMemoryStorage();
  private final List<Long> kept = new ArrayList<>();
  private String id = "";
  private long lastToken;

  private Registrar lead() throws RegistrarException {
    // The witness counts only on a durable storage.
    Storage durable =
        new ForwardingStorage(storage) {
          @Override
          public Set<Capability> capabilities() {
            return Set.of(Capability.DURABLE);
          }
        };
    return Registrar.recover(
        durable,
        RegistrarOptions.leading(new MasterInfo("m", "", "", ""))
            .witness(Witness.in(work, "memory"))
            .build());
  }

  private void write(Registrar leader, int count, String text) throws Exception {
    lastToken =
        leader
            .applyAndWait(
                edit -> {
                  for (int i = 0; i < count; i++) {
                    edit.put(Note.TYPE, new Note("n" + i, text));
                  }
                  return edit.fencingToken();
                })
            .result();
  }

  private void backUpAndGoOn() throws Exception {
    try (Registrar leader = lead()) {
      write(leader, 700, "good");
      id = SnapshotFile.save(leader.snapshot(), work.resolve("backup"), Progress.NONE).registry();
      write(leader, 1_200, "bad");
    }
  }

  private void overwrite(Storage target, String registry) throws Exception {
    new RegistryImport(
            () -> SnapshotFile.open(work.resolve("backup")),
            target,
            RegistryOrigin.Role.SUCCESSOR,
            Progress.NONE,
            LONG)
        .overwrite(
            registry,
            former ->
                kept.add(
                    SnapshotFile.save(former, work.resolve("saved"), Progress.NONE).records()));
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 4, 5})
  void theSameCallCompletesItAndKeepsTheSavedFile(int commits) throws Exception {
    backUpAndGoOn();

    assertThatThrownBy(() -> overwrite(new CutOffStorage(storage, commits), id))
        .isInstanceOf(CommitUnknownException.class);
    if (commits < 5) {
      assertThatThrownBy(this::lead).hasMessageContaining("IMPORTING");
    }
    overwrite(storage, id);
    overwrite(storage, id);

    assertThat(kept).containsExactly(1_201L);
    long before = lastToken;
    try (Registrar leader = lead()) {
      assertThat(leader.registry().all(Note.TYPE))
          .hasSize(700)
          .allMatch(it -> it.text.equals("good"));
      assertThat(leader.registry().all(AuditEntry.DECISION).map(AuditEntry::action))
          .containsExactly("loss accepted");
      write(leader, 1, "later");
    }
    assertThat(lastToken).isGreaterThan(before);
  }

  @Test
  void mastersAcceptASecondOneThatCameBeforeTheirStart() throws Exception {
    backUpAndGoOn();
    overwrite(storage, id);
    try (Snapshot first = storage.read(LONG)) {
      overwrite(storage, RegistryHead.of(first).registry());
    }

    long before = lastToken;
    try (Registrar leader = lead()) {
      write(leader, 1, "later");
    }
    assertThat(lastToken).isGreaterThan(before);
  }

  @Test
  void anotherIdOrAFailedSaveChangesNothing() throws Exception {
    backUpAndGoOn();
    Files.createDirectories(work.resolve("saved/in-the-way"));

    assertThatThrownBy(() -> overwrite(storage, "other"))
        .isInstanceOf(IncompatibleException.class)
        .hasMessageContaining(id);
    assertThatThrownBy(() -> overwrite(storage, id)).isInstanceOf(IOException.class);

    try (Registrar leader = lead()) {
      assertThat(leader.registry().count(Note.TYPE)).isEqualTo(1_200);
    }
  }
}
