package io.registrar.record;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.core.Version;
import io.registrar.internal.base.library.Library;
import io.registrar.internal.base.thread.ContextLoader;
import io.registrar.internal.base.thread.Daemons;
import io.registrar.internal.records.json.JacksonCodec;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * [Internal] Decides when Jackson is set up, which loads some 800 classes. A plain record needs it
 * only for an unusual value, so neither the start nor an operation should wait for that.
 * Thread-safe.
 *
 * @hidden
 */
public final class JacksonSetup {
  /** That of {@link Library#JACKSON}. */
  private static final int OLDEST_MINOR = 18;

  private static final AtomicBoolean BEGUN = new AtomicBoolean();

  private static volatile boolean putOff;
  private static volatile boolean started;

  private record Sample(String text, List<Long> list, Map<String, String> map) {}

  private JacksonSetup() {}

  /**
   * Sets Jackson up, unless that is done.
   *
   * @throws LinkageError if its jars are missing or too old; the message names them
   */
  static void now() {
    try {
      JacksonCodec.load();
    } catch (LinkageError e) {
      throw Library.JACKSON.unfit(e, JacksonSetup.class);
    }
  }

  /**
   * Leaves it to the background, after the first start of a registrar. Jars that may be unfit are
   * tried {@linkplain #now now}, so that a rare value is not the first to find that out.
   */
  static void afterStart() {
    if (putOff || isOfOneTestedRelease()) {
      putOff = true;
      beginIfDue();
    } else {
      now();
    }
  }

  /** A registrar has read its records, and has taken over. */
  public static void noteStart() {
    started = true;
    beginIfDue();
  }

  /** The thread ends by itself, and touches no class of the application. */
  private static void beginIfDue() {
    if (putOff && started && BEGUN.compareAndSet(false, true)) {
      Logger log = LoggerFactory.getLogger(JacksonSetup.class);
      Thread thread = Daemons.unstarted("registrar-jackson", JacksonSetup::rehearse);
      // The application's handler may end the process, whose usual values need no Jackson.
      thread.setUncaughtExceptionHandler(
          (failed, e) ->
              log.warn("Jackson could not be set up; an unusual value may be slow or fail", e));
      new ContextLoader(JacksonSetup.class.getClassLoader()).giveTo(thread).start();
    }
  }

  private static void rehearse() {
    now();
    JacksonCodec<Sample> codec = new JacksonCodec<>(Sample.class);
    Sample sample = new Sample("", List.of(1L), Map.of("", ""));
    codec.roundTrip(sample, codec.encode(sample, null));
  }

  /** False if in doubt, as in a jar that has packed the annotations without their manifest. */
  private static boolean isOfOneTestedRelease() {
    try {
      String release = release(com.fasterxml.jackson.core.json.PackageVersion.VERSION);
      Version databind = com.fasterxml.jackson.databind.cfg.PackageVersion.VERSION;
      String annotations = JsonInclude.class.getPackage().getImplementationVersion() + ".";
      return databind.getMinorVersion() >= OLDEST_MINOR
          && release.equals(release(databind))
          && release.equals(release(com.fasterxml.jackson.datatype.jsr310.PackageVersion.VERSION))
          && release.equals(release(com.fasterxml.jackson.datatype.jdk8.PackageVersion.VERSION))
          && annotations.startsWith(release);
    } catch (LinkageError missing) {
      return false; // setting it up names the jar
    }
  }

  private static String release(Version version) {
    return version.getMajorVersion() + "." + version.getMinorVersion() + ".";
  }
}
