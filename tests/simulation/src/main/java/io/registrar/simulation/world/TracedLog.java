package io.registrar.simulation.world;

import io.registrar.simulation.Promise;
import io.registrar.simulation.Run;
import io.registrar.simulation.kernel.Hooks;
import org.jspecify.annotations.Nullable;
import org.slf4j.ILoggerFactory;
import org.slf4j.IMarkerFactory;
import org.slf4j.Marker;
import org.slf4j.event.Level;
import org.slf4j.helpers.BasicMarkerFactory;
import org.slf4j.helpers.LegacyAbstractLogger;
import org.slf4j.helpers.MessageFormatter;
import org.slf4j.helpers.NOPMDCAdapter;
import org.slf4j.spi.MDCAdapter;
import org.slf4j.spi.SLF4JServiceProvider;

/** Puts the product's log into the trace. An unchecked exception in it breaks a promise. */
public final class TracedLog extends LegacyAbstractLogger implements SLF4JServiceProvider {
  @Override
  protected void handleNormalizedLoggingCall(
      Level level, Marker marker, String pattern, Object[] arguments, @Nullable Throwable thrown) {
    Hooks.beginAtomic(); // an argument's text may come from the product
    Run run = Run.current();
    String line = level + " " + MessageFormatter.basicArrayFormat(pattern, arguments);
    if (run.options.has("seen")) {
      run.count("log " + line.replaceAll("[\\w/.-]*\\d[\\w/.-]*|\\b[ABC]\\b", "N"));
    }
    run.trace(thrown == null ? line : line + ": " + thrown);
    if (thrown instanceof RuntimeException || thrown instanceof Error) {
      run.check(
          Disk.isCauseOf(thrown),
          Promise.NOTHING_UNCHECKED_IS_LOGGED,
          line,
          thrown,
          Run.where(thrown.getStackTrace()));
    }
    Hooks.endAtomic();
  }

  @Override
  public boolean isTraceEnabled() {
    return false;
  }

  @Override
  public boolean isDebugEnabled() {
    return false;
  }

  @Override
  public boolean isInfoEnabled() {
    return true;
  }

  @Override
  public boolean isWarnEnabled() {
    return true;
  }

  @Override
  public boolean isErrorEnabled() {
    return true;
  }

  @Override
  protected String getFullyQualifiedCallerName() {
    return "";
  }

  @Override
  public ILoggerFactory getLoggerFactory() {
    return any -> this;
  }

  @Override
  public IMarkerFactory getMarkerFactory() {
    return new BasicMarkerFactory();
  }

  @Override
  public MDCAdapter getMDCAdapter() {
    return new NOPMDCAdapter();
  }

  @Override
  public String getRequestedApiVersion() {
    return "2.0";
  }

  @Override
  public void initialize() {
    // It has no settings.
  }
}
