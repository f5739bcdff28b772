package io.registrar.log.internal.runtime.offline;

import io.registrar.log.internal.port.OfflineLog;
import io.registrar.log.internal.storage.DamagedRegion;
import io.registrar.log.internal.storage.LocatedRecord;
import io.registrar.log.internal.storage.LogInspector;
import io.registrar.log.internal.storage.LogStatus;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;

/** {@link OfflineLog} over the segment files in a directory. */
public final class LogFiles implements OfflineLog {
  private final Path directory;

  public LogFiles(Path directory) {
    this.directory = directory;
  }

  @Override
  public Summary summary() throws IOException {
    try (LogInspector inspector = LogInspector.open(directory)) {
      LogStatus status = inspector.status();
      return new Summary(
          fields(status),
          status.records(),
          status.segments().size(),
          status.damaged().stream().map(DamagedRegion::toString).toList());
    }
  }

  private static Map<String, String> fields(LogStatus status) {
    Map<String, String> fields = new LinkedHashMap<>();
    status.member().ifPresent(member -> fields.put("member", member.toString()));
    status.ensemble().ifPresent(ensemble -> fields.put("ensemble", ensemble.toString()));
    fields.put("starts", Long.toString(status.starts()));
    fields.put("promised", status.promised().toString());
    fields.put(
        "entries", status.begin() + " to " + status.end() + ", chosen through " + status.chosen());
    status.footing().ifPresent(footing -> fields.put("cut", "below " + footing.base().begin()));
    status.votesAfter().ifPresent(after -> fields.put("votes", "on positions after " + after));
    status.retired().ifPresent(reason -> fields.put("retired", reason.toString()));
    fields.put("records", Long.toString(status.records()));
    for (LogStatus.Segment segment : status.segments()) {
      fields.put(
          "segment " + segment.number(),
          segment.file()
              + ", "
              + segment.bytes()
              + " bytes, from record "
              + segment.firstSequence());
    }
    return fields;
  }

  @Override
  public void dump(long from, Consumer<String> records, Consumer<String> damage)
      throws IOException {
    try (LogInspector inspector = LogInspector.open(directory)) {
      inspector.read(
          stored -> {
            if (stored.sequence() >= from) {
              records.accept(describe(stored));
            }
          },
          region -> damage.accept(region.toString()));
    }
  }

  private static String describe(LocatedRecord stored) {
    return stored.sequence()
        + " (file "
        + stored.segment()
        + " at "
        + stored.offset()
        + ") "
        + stored.record();
  }

  @Override
  public RecoveryPlan planRecovery() throws IOException {
    return SurvivingLog.read(directory);
  }
}
