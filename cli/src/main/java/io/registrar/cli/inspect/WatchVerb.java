package io.registrar.cli.inspect;

import io.registrar.cli.CannotRunException;
import io.registrar.cli.ExitStatus;
import io.registrar.internal.base.message.Causes;
import io.registrar.snapshot.Selection;
import io.registrar.spi.StorageCatalog;
import io.registrar.spi.StorageException;
import io.registrar.spi.StoredRecord;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** [Internal] {@code registrar watch}: prints changes, from a stream or else by polling. */
@Command(
    name = "watch",
    customSynopsis = "registrar watch [KIND] [--master=URL | --registry=NAME OPTION...]",
    sortOptions = false,
    description = {
      "Shows records as they are added (+), changed (*) and deleted (-), until interrupted.",
      "Without a master it polls the storage, and may miss a change that is soon undone."
    })
public final class WatchVerb extends InspectVerb {
  private static final long RECONNECT_MILLIS = 200;

  private final ChangePrinter printer = new ChangePrinter(this);
  private String position = "";
  private int streams;
  private long millisLeft;

  @Parameters(arity = "0..1", paramLabel = "KIND", description = "Watches only this record kind.")
  private @Nullable String kind;

  @Option(
      names = "--seconds",
      paramLabel = "N",
      defaultValue = "2",
      description = "The interval, if it has to poll. Default: ${DEFAULT-VALUE}")
  private int seconds = 2;

  @Option(names = "--times", paramLabel = "N", description = "Exits after the time of N polls.")
  private int times = Integer.MAX_VALUE;

  public WatchVerb(StorageCatalog catalog) {
    super(catalog);
  }

  @Override
  Selection selection() {
    return new Selection(Optional.ofNullable(kind), Optional.empty());
  }

  @Override
  public Integer call() throws CannotRunException, InterruptedException {
    if (seconds < 1 || times < 1) {
      throw misused("--seconds and --times must be 1 or more; got " + seconds + ", " + times);
    }
    millisLeft = TimeUnit.SECONDS.toMillis(Math.min((times - 1L) * seconds, Integer.MAX_VALUE));
    while (true) {
      boolean streamed = source.isMaster() && stream();
      if (!streamed) {
        position = "";
        super.call();
      }
      if (millisLeft <= 0 || out().checkError()) {
        return ExitStatus.OK.status();
      }
      long pause = Math.min(millisLeft, streamed ? RECONNECT_MILLIS : seconds * 1000L);
      TimeUnit.MILLISECONDS.sleep(pause);
      millisLeft -= pause;
    }
  }

  /** Follows one stream until it breaks or time is up; false if there was none to follow. */
  private boolean stream() throws CannotRunException, InterruptedException {
    String path = "/watch" + checkedSelection().kind().map(only -> "?kind=" + only).orElse("");
    Optional<InputStream> opened = source.freshClient().events(path, position, streams++);
    if (opened.isEmpty()) {
      return false;
    }
    CompletableFuture<Boolean> timeUp = new CompletableFuture<>();
    Long since = null; // the time counts from the first update
    try (InputStream in = opened.get()) {
      EventReader events = new EventReader(in, printer);
      position = events.advance();
      since = System.nanoTime();
      timeUp.completeOnTimeout(true, millisLeft, TimeUnit.MILLISECONDS).thenRun(() -> close(in));
      while (!out().checkError()) {
        position = events.advance();
      }
    } catch (IOException e) {
      if (!timeUp.isDone()) {
        err().println("registrar watch: reconnecting: " + Causes.message(e));
      }
    }
    millisLeft -= since == null ? 0 : (System.nanoTime() - since) / 1_000_000;
    return since != null;
  }

  private static void close(InputStream in) {
    try {
      in.close();
    } catch (IOException e) {
      throw new UncheckedIOException("cannot close the connection", e);
    }
  }

  @Override
  ExitStatus print(Found found) throws StorageException {
    if (found.snapshot().version() != printer.version) {
      printer.reset();
      for (Optional<StoredRecord> next = found.next(); next.isPresent(); next = found.next()) {
        printer.put(next.get());
      }
      printer.commit(found.snapshot().version());
    }
    return ExitStatus.OK;
  }
}
