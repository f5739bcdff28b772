package io.registrar.cli;

import io.registrar.spi.StorageCatalog;
import io.registrar.spi.StorageProvider;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * One run of the {@code registrar} command in this JVM.
 *
 * @param text standard output and standard error
 */
public record CommandRun(int status, String text) {
  private static final ThreadGroup THREADS = new ThreadGroup("verbs");

  /** Runs a verb that asks a master. */
  public static CommandRun of(List<String> arguments) {
    StringWriter text = new StringWriter();
    PrintWriter out = new PrintWriter(text);
    String[] all = arguments.toArray(String[]::new);
    int status =
        CompletableFuture.supplyAsync(
                () -> Main.run(out, out, all), verb -> new Thread(THREADS, verb, "verb").start())
            .join();
    disconnect();
    return new CommandRun(status, text.toString());
  }

  /**
   * As the command's exit would, or else the admin port's close waits a second for the connection.
   * The clients of other tests must stay.
   */
  private static void disconnect() {
    Thread[] threads = new Thread[THREADS.activeCount() + 16];
    Arrays.stream(threads, 0, THREADS.enumerate(threads))
        .filter(it -> it.getName().endsWith("-SelectorManager"))
        .forEach(Thread::interrupt);
  }

  /** Runs a verb that opens a test's own storage, which other tests should not discover. */
  public static CommandRun on(StorageProvider storage, List<String> arguments) {
    StringWriter text = new StringWriter();
    PrintWriter out = new PrintWriter(text);
    int status =
        RegistrarCommand.with(StorageCatalog.of(List.of(storage)))
            .setOut(out)
            .setErr(out)
            .setExecutionExceptionHandler(
                (failure, line, parsed) -> {
                  if (failure instanceof CannotRunException) {
                    out.println(failure.getMessage());
                    return ExitStatus.CANNOT_RUN.status();
                  }
                  throw failure;
                })
            .execute(arguments.toArray(String[]::new));
    return new CommandRun(status, text.toString());
  }

  /** Whether it did all that it was asked. */
  public boolean succeeded() {
    return status == ExitStatus.OK.status();
  }

  /** Whether it gave up in an orderly way. */
  public boolean gaveUp() {
    return status == ExitStatus.CANNOT_RUN.status();
  }
}
