package io.registrar.server.master;

import ch.qos.logback.classic.Level;
import com.google.inject.Guice;
import io.registrar.admin.internal.config.LogLevel;
import io.registrar.internal.base.library.LibraryVersion;
import io.registrar.internal.base.message.Causes;
import io.registrar.internal.base.thread.Daemons;
import io.registrar.record.Agent;
import io.registrar.record.Registry;
import io.registrar.server.master.flag.FlagReader;
import io.registrar.server.master.flag.MasterFlags;
import io.registrar.server.master.flag.UsageException;
import io.registrar.spi.DurationText;
import io.registrar.spi.StorageCatalog;
import io.registrar.spi.support.Deadline;
import io.registrar.spi.support.Uninterruptibly;
import java.net.URI;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The program {@code reference-master}. It ends with an {@link ExitCode}. */
public final class Main {
  private static final String NAME = "reference-master";

  /** The elector's own limit on closing, unless the store timeout is longer. */
  private static final Duration SHORTEST_STOP = Duration.ofSeconds(20);

  private static final Duration FOR_THE_PORT = Duration.ofSeconds(2);

  // The exit code; the first one recorded wins.
  private static final CompletableFuture<ExitCode> END = new CompletableFuture<>();

  private Main() {}

  /** Runs a master until it is signalled to stop or can no longer lead. */
  public static void main(String[] arguments) {
    if (List.of(arguments).contains("--version")) {
      System.out.println(NAME + " " + LibraryVersion.TEXT);
      return;
    }
    ExitCode end;
    try {
      FlagReader reader = new FlagReader(discover());
      Optional<MasterFlags> flags = reader.read(arguments, System.getenv());
      if (flags.isPresent()) {
        setLogLevel(flags.get().logLevel());
        SighupHandler.install(() -> readAgain(flags.get(), reader, arguments));
        end = run(flags.get());
      } else {
        System.out.print(reader.help());
        end = ExitCode.OK;
      }
    } catch (UsageException e) {
      end = fail(ExitCode.USAGE, e);
    } catch (CannotStartException e) {
      end = fail(e.code(), e);
    } catch (RuntimeException | Error e) {
      LoggerFactory.getLogger(Main.class).error("internal error", e);
      end = ExitCode.FAULT;
    }
    END.complete(end);
    flushLog();
    System.exit(end.status());
  }

  private static ExitCode run(MasterFlags flags) throws CannotStartException {
    Master master = Guice.createInjector(new MasterModule(flags)).getInstance(Master.class);
    Runtime.getRuntime().addShutdownHook(new Thread(() -> stop(master, flags), "master-stop"));
    try (master) {
      master.start(new RolePrinter());
      ExitReason exitReason = master.ended().join();
      if (exitReason.code() != ExitCode.OK) {
        END.complete(exitReason.code());
        LoggerFactory.getLogger(NAME).error("exiting: {}", exitReason.lastLine());
      }
      return exitReason.code();
    }
  }

  /** Scripts and supervisors wait for these lines. */
  private static final class RolePrinter implements RoleListener {
    @Override
    public void standsBy(URI address) {
      System.out.println("reference-master stands by at " + address);
    }

    @Override
    public void leads(URI address, Registry registry) {
      System.out.println(
          "reference-master leads at "
              + address
              + " with "
              + registry.count(Agent.TYPE)
              + " agents, version "
              + registry.version()
              + ", epoch "
              + registry.epoch());
    }
  }

  /**
   * The shutdown hook. Once registered it ends every run, after {@code System.exit} as well as
   * after SIGTERM or SIGINT, with the first code recorded in {@link #END}. It halts because a
   * signalled JVM would otherwise exit with 128 plus the signal number.
   */
  private static void stop(Master master, MasterFlags flags) {
    END.complete(ExitCode.OK);
    // Startup may be blocked on an unreachable storage, so do not wait for it. Nothing has been
    // acknowledged yet, and exiting releases its resources.
    if (master.hasStarted()) {
      Duration limit =
          Collections.max(List.of(flags.storeTimeout(), SHORTEST_STOP)).plus(FOR_THE_PORT);
      if (!Uninterruptibly.join(
          Deadline.after(limit), Daemons.start("master-close", master::close))) {
        LoggerFactory.getLogger(NAME)
            .warn("exiting before all is closed, after {}", DurationText.format(limit));
      }
    }
    flushLog();
    Runtime.getRuntime().halt(END.join().status());
  }

  /** Writes the queued lines, for a few seconds at most, and ends the log. */
  private static synchronized void flushLog() {
    rootLogger().detachAndStopAllAppenders();
  }

  private static StorageCatalog discover() throws CannotStartException {
    try {
      return StorageCatalog.discover();
    } catch (IllegalStateException e) {
      throw new CannotStartException(String.valueOf(e.getMessage()), e);
    }
  }

  private static void readAgain(MasterFlags running, FlagReader reader, String[] arguments) {
    Logger log = LoggerFactory.getLogger(Main.class);
    try {
      reader.read(arguments, System.getenv()).ifPresent(now -> setLogLevel(now.logLevel()));
    } catch (UsageException e) {
      log.warn(
          "--log_level is unchanged; the flags are invalid, and a restart would fail: {}",
          e.getMessage());
    }
    log.info(
        "SIGHUP: reloading --log_level, credentials and certificates; other flags need a"
            + " restart");
    running.admin().access().readAgain();
  }

  private static void setLogLevel(LogLevel level) {
    rootLogger().setLevel(Level.valueOf(level.name()));
  }

  private static ch.qos.logback.classic.Logger rootLogger() {
    return (ch.qos.logback.classic.Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME);
  }

  private static ExitCode fail(ExitCode code, Exception e) {
    if (code == ExitCode.USAGE) {
      // Usage errors bypass the log.
      System.err.println(JournalEncoder.error(NAME + ": " + Causes.message(e)));
    } else {
      LoggerFactory.getLogger(NAME).error(Causes.message(e));
    }
    END.complete(code);
    return code;
  }
}
