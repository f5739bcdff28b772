package io.registrar.log.registry;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.log.internal.port.LogMember;
import io.registrar.log.paxos.Bytes;
import io.registrar.log.paxos.MemberId;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MendingTest {
  private Optional<Path> distrusted = Optional.empty();
  private long seconds = -5;
  private final Mending mending =
      new Mending(
          (LogMember)
              Proxy.newProxyInstance(
                  LogMember.class.getClassLoader(),
                  new Class<?>[] {LogMember.class},
                  (proxy, method, arguments) -> distrusted),
          () -> SECONDS.toNanos(seconds));

  @Test
  void onlyItsOwnNoteOrSegmentMakesItDue() {
    hear(NoteKind.CLOCK);
    assertThat(mending.takeDue()).isFalse();
    hear(NoteKind.SNAPSHOT_WANTED);
    assertThat(mending.takeDue()).isTrue();
    assertThat(mending.takeDue()).isFalse();
    distrusted = Optional.of(Path.of("segment"));
    assertThat(mending.takeDue()).isTrue();
    assertThat(mending.takeDue()).as("after an attempt that has written nothing").isTrue();
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 60})
  void thePauseIsTenSecondsAndTenTimesTheDuration(int duration) {
    distrusted = Optional.of(Path.of("segment"));
    assertThat(mending.takeDue()).isTrue();
    seconds += duration;
    mending.written();
    seconds += 9 + 10L * duration;
    assertThat(mending.takeDue()).isFalse();
    seconds++;
    assertThat(mending.takeDue()).isTrue();
  }

  @Test
  void aRequestThatCrossedTheSnapshotCausesNoOther() {
    hear(NoteKind.SNAPSHOT_WANTED);
    assertThat(mending.takeDue()).isTrue();
    hear(NoteKind.SNAPSHOT_WANTED);
    mending.written();
    assertThat(mending.takeDue()).isFalse();
    seconds += 100;
    assertThat(mending.takeDue()).isFalse();
  }

  private void hear(NoteKind kind) {
    mending.onNote(new MemberId(2), Bytes.of(new byte[] {kind.code(), -1, -1}));
  }
}
