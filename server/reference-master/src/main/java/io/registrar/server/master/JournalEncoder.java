package io.registrar.server.master;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import ch.qos.logback.classic.encoder.PatternLayoutEncoder;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.util.LevelToSyslogSeverity;
import ch.qos.logback.core.net.SyslogConstants;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * [Internal] Gives each line of the log its priority if standard error is systemd's journal, which
 * reads that from a prefix such as {@code <4>}. Elsewhere the lines stay as they are.
 */
public final class JournalEncoder extends PatternLayoutEncoder {
  /** Children inherit the variable, so it counts only if it names this process's own stream. */
  private static final boolean IN_JOURNAL = isStandardError(System.getenv("JOURNAL_STREAM"));

  @Override
  public byte[] encode(ILoggingEvent event) {
    byte[] plain = super.encode(event);
    return IN_JOURNAL
        ? prefixed(LevelToSyslogSeverity.convert(event), new String(plain, ISO_8859_1))
            .getBytes(ISO_8859_1)
        : plain;
  }

  /** The text of an error that bypasses the log. */
  static String error(String text) {
    return IN_JOURNAL ? prefixed(SyslogConstants.ERROR_SEVERITY, text) : text;
  }

  static String prefixed(int priority, String lines) {
    return lines.replaceAll("(?md)^", "<" + priority + ">");
  }

  private static boolean isStandardError(@Nullable String stream) {
    if (stream == null) {
      return false;
    }
    try {
      Map<String, Object> own = Files.readAttributes(Path.of("/proc/self/fd/2"), "unix:dev,ino");
      return stream.equals(own.get("dev") + ":" + own.get("ino"));
    } catch (IOException | UnsupportedOperationException e) {
      return false; // not Linux, and so no journal
    }
  }
}
