package io.registrar.log.registry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import com.sun.management.ThreadMXBean;
import io.registrar.log.paxos.Bytes;
import io.registrar.log.paxos.MemberId;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.lang.management.ManagementFactory;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

class NoteKindTest {
  private static final MemberId OTHER = new MemberId(2);

  /** The announcement of the leader "a" at the address "b", as every release sends it. */
  private static final Bytes ANNOUNCEMENT = Bytes.of(new byte[] {1, 0, 1, 'a', 0, 1, 'b'});

  private final List<byte[]> notes = new ArrayList<>();

  NoteKindTest() {
    new PeerClocks(Clock.systemUTC(), (to, note) -> notes.add(note)).onNote(OTHER, ANNOUNCEMENT);
    new LeadershipTransfer(
            new MemberId(1), () -> List.of(OTHER), (to, note) -> notes.add(note), member -> true)
        .name(OTHER);
  }

  @Test
  void theOtherNotesGoOnWithWhatIsNoString() {
    assertThat(notes).extracting(note -> (int) note[0]).containsExactly(2, 3);
    for (byte[] note : notes) {
      DataInputStream afterTheKind = new DataInputStream(new ByteArrayInputStream(note, 1, 99));
      assertThatIOException().isThrownBy(afterTheKind::readUTF);
    }
  }

  @Test
  void aMalformedNoteAnnouncesNoLeader() {
    assertThat(LeaderAnnouncer.announcesLeader(ANNOUNCEMENT)).isTrue();
    for (int length = 0; length < ANNOUNCEMENT.size(); length++) {
      Bytes cut = Bytes.of(Arrays.copyOf(ANNOUNCEMENT.toArray(), length));
      assertThat(LeaderAnnouncer.announcesLeader(cut)).as("%d bytes", length).isFalse();
    }
  }

  @Test
  void theAnnouncerMakesNoGarbageOfOtherNotes() {
    ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    Duration never = Duration.ofHours(1);
    Bytes clock = Bytes.of(notes.get(0));
    try (LeaderAnnouncer announcer = new LeaderAnnouncer(never, never, List::of, (to, it) -> {})) {
      announcer.onNote(OTHER, clock); // loads the classes
      long before = threads.getCurrentThreadAllocatedBytes();
      for (int i = 0; i < 1000; i++) {
        announcer.onNote(OTHER, clock);
      }
      assertThat((threads.getCurrentThreadAllocatedBytes() - before) / 1000).isLessThan(100);
    }
  }
}
