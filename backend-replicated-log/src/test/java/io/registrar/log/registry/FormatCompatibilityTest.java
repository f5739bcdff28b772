package io.registrar.log.registry;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.registrar.log.StoredForms;
import io.registrar.spi.Batch;
import io.registrar.spi.ChangeEvent;
import io.registrar.spi.Header;
import io.registrar.spi.MembershipAdmin.MemberReport;
import io.registrar.spi.MembershipAdmin.Role;
import io.registrar.spi.RecordKey;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Batches in the log, and answers to its clients, are written as the first release wrote them. */
class FormatCompatibilityTest {
  private static final Header HEADER = Header.of("header".getBytes(UTF_8));
  private static final Batch BATCH =
      Batch.of(HEADER)
          .put(new RecordKey("agent", "ä/1"), "value".getBytes(UTF_8))
          .delete(new RecordKey("job", "2"))
          .build();

  @Test
  void batches() throws Exception {
    StoredForms.check(
        "batch", Map.of("both", PayloadCodec.encode(EntryPayload.of(BATCH)).toArray()));
  }

  @Test
  void answersToClients() throws Exception {
    Map<String, byte[]> forms = new TreeMap<>();
    forms.put("text", ResponseCodec.text("ä").toArray());
    forms.put(
        "status",
        ResponseCodec.status(new MemberStatus("It leads.", Map.of("log_position", 7L))).toArray());
    forms.put(
        "members",
        ResponseCodec.members(
                List.of(
                    new MemberReport(
                        1, Role.COORDINATOR, Optional.of("host-1:5151"), OptionalLong.of(9)),
                    new MemberReport(2, Role.VOTER, Optional.empty(), OptionalLong.empty()),
                    new MemberReport(3, Role.LEARNER, Optional.empty(), OptionalLong.empty())))
            .toArray());
    forms.put("head", ResponseCodec.head(new AppliedState(4, 5, HEADER, null)).toArray());
    forms.put("change", ResponseCodec.change(new ChangeEvent.Committed(5, 4, BATCH)).toArray());
    forms.put(
        "start-from-snapshot",
        ResponseCodec.change(new ChangeEvent.StartFromSnapshot(6)).toArray());
    StoredForms.check("answer", forms);
  }
}
