package io.registrar.cli.snapshot;

import io.registrar.cli.OutputForm;
import io.registrar.record.JsonCodec;
import io.registrar.snapshot.SnapshotHeader;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.Locale;

/** Prints a snapshot's header. */
final class SnapshotTable {
  private static final JsonCodec<SnapshotHeader> JSON = JsonCodec.of(SnapshotHeader.class);

  private SnapshotTable() {}

  static void print(PrintWriter out, SnapshotHeader header, OutputForm form) {
    if (form == OutputForm.JSON) {
      out.println(new String(JSON.encode(header, null), StandardCharsets.UTF_8));
      return;
    }
    line(out, "registry", header.registry());
    line(out, "version", header.version());
    line(out, "epoch", header.epoch());
    line(out, "records", header.records());
    line(out, "digest", header.digest());
    line(out, "saved", header.saved());
    line(out, "format", header.format());
  }

  static String sentence(SnapshotHeader header) {
    return String.format(
        Locale.ROOT,
        "%,d records of registry %s at version %d",
        header.records(),
        header.registry(),
        header.version());
  }

  private static void line(PrintWriter out, String name, Object value) {
    out.printf(Locale.ROOT, "%-10s %s%n", name, value);
  }
}
