package io.registrar.log.internal.runtime.loop;

import io.registrar.log.StoredForms;
import io.registrar.log.paxos.Bytes;
import io.registrar.log.paxos.EnsembleId;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** What members tell one another outside of the protocol is framed as the first release did. */
class FormatCompatibilityTest {
  @Test
  void notes() throws Exception {
    PeerNote note = new PeerNote(new EnsembleId(-1, Long.MIN_VALUE), Bytes.of((byte) 1, (byte) 2));
    StoredForms.check("note", Map.of("framed", note.frame().toArray()));
  }
}
