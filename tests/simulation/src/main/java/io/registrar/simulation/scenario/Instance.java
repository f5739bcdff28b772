package io.registrar.simulation.scenario;

import static io.registrar.simulation.Run.SECOND;
import static io.registrar.simulation.Run.sleep;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.registrar.Registrar;
import io.registrar.admin.internal.call.CallSender;
import io.registrar.admin.internal.config.AdminSettings;
import io.registrar.admin.internal.state.ServedRegistry;
import io.registrar.internal.elector.named.CallMessage;
import io.registrar.internal.elector.view.ElectorView;
import io.registrar.leader.ElectorBuilder;
import io.registrar.leader.LeaderElector;
import io.registrar.leader.LeaderEnd;
import io.registrar.leader.LeaderListener;
import io.registrar.simulation.Promise;
import io.registrar.simulation.Run;
import io.registrar.simulation.kernel.VirtualProcess;
import io.registrar.simulation.world.Host;
import java.io.IOException;
import java.net.ConnectException;
import java.net.SocketException;
import java.net.URI;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One process of the application. Its elector may be used only through {@link #ask}. */
final class Instance {
  private static final ObjectMapper JSON = new ObjectMapper();

  interface Question<T> {
    T ask(LeaderElector elector) throws Exception;
  }

  final VirtualProcess process;
  final Program program;
  final long startedAt;

  /** When its term began; -1 while it does not lead. */
  long leadsSince = -1;

  boolean closing;

  /** Whether a fault has given it a reason to end. */
  boolean mayEnd;

  /** Why it has ended by itself, if it has. */
  @Nullable LeaderEnd end;

  private final Run run;
  final Host host;
  private final Set<CompletableFuture<?>> questions = new LinkedHashSet<>();
  private @Nullable LeaderElector elector;
  private Runnable closePort = () -> {};
  private long pausedUntil;

  Instance(Run run, Host host, VirtualProcess process, Program program) {
    this.run = run;
    this.host = host;
    this.process = process;
    this.program = program;
    this.startedAt = run.now();
  }

  /** Runs on a thread of its process. The server stands in for the admin port's. */
  void main(ElectorBuilder builder) {
    URI address = URI.create("http://" + host.name);
    LeaderListener terms =
        new LeaderListener() {
          @Override
          public void startLeading(Registrar registrar) {
            leadsSince = run.now();
          }

          @Override
          public void stopLeading(LeaderEnd why) {
            leadsSince = -1;
          }
        };
    ElectorView started =
        ElectorView.of(
            program
                .install(builder)
                .listener(terms)
                .address("" + address)
                .hostname(host.name)
                .start());
    ServedRegistry served = new ServedRegistry(AdminSettings.FOR_WARM_UP);
    served.attach(started, address);
    closePort = CallSender.start(AdminSettings.FOR_WARM_UP, served, started);
    host.serve(request -> serve(started, request));
    started.ended().thenAccept(why -> end = closing ? null : why);
    elector = started;
  }

  private static CompletableFuture<byte[]> serve(ElectorView elector, byte[] request)
      throws IOException {
    List<CompletableFuture<CallMessage.Reply>> replies =
        Stream.of(JSON.readValue(request, CallMessage[].class))
            .map(elector.calls().server::serve)
            .toList();
    return CompletableFuture.allOf(replies.toArray(CompletableFuture<?>[]::new))
        .thenApply(
            all ->
                JSON.valueToTree(replies.stream().map(CompletableFuture::join).toList())
                    .toString()
                    .getBytes(UTF_8));
  }

  boolean isUp() {
    return elector != null;
  }

  /** Whether it is up, and has not begun to go. */
  boolean serves() {
    return isUp() && !closing && end == null;
  }

  boolean leads() {
    return isUp() && leadsSince >= 0;
  }

  /**
   * Asks on a new thread of this process, which must end in time unless the process was paused.
   *
   * @return fails with a {@link ConnectException} if the process is not up, and with another {@link
   *     SocketException} if it ends meanwhile
   */
  <T> CompletableFuture<T> ask(String what, Duration limit, Question<T> question) {
    LeaderElector asked = elector;
    if (asked == null) {
      return CompletableFuture.failedFuture(new ConnectException());
    }
    CompletableFuture<T> answer = new CompletableFuture<>();
    long start = run.now();
    questions.add(answer);
    Thread thread =
        run.start(
            process,
            what,
            () -> {
              try {
                answer.complete(question.ask(asked));
              } catch (Exception e) {
                answer.completeExceptionally(e);
              }
              questions.remove(answer);
            });
    run.after(
        limit.toNanos() + limit.toNanos() / 1000 + SECOND,
        () -> {
          if (!answer.isDone() && pausedUntil < start) {
            run.check(
                false,
                Promise.EACH_METHOD_RETURNS_IN_TIME,
                what,
                process.name,
                limit,
                Run.where(thread.getStackTrace()));
          }
        });
    return answer;
  }

  /** For a method that does not block. The answer is empty if the process is gone. */
  <T> Optional<T> look(String what, Function<LeaderElector, T> question) {
    return ask(what, Duration.ZERO, question::apply)
        .handle(
            (answer, failure) -> {
              run.check(
                  failure == null || failure instanceof SocketException,
                  Promise.A_CALL_THROWS_ONLY_WHAT_THE_MANUAL_LISTS,
                  what,
                  failure);
              return Optional.ofNullable(answer);
            })
        .join();
  }

  void tell(String what, Consumer<LeaderElector> order) {
    look(
        what,
        asked -> {
          order.accept(asked);
          return true;
        });
  }

  void pause(long nanos) throws InterruptedException {
    pausedUntil = run.now() + nanos;
    process.pause();
    sleep(nanos);
    process.resume();
  }

  void close() {
    closing = true;
    Question<Boolean> both =
        asked -> {
          asked.close();
          host.serve(null);
          closePort.run();
          return true;
        };
    Throwable failure =
        ask("close", Duration.ofSeconds(29), both).handle((done, why) -> why).join();
    run.check(
        failure == null || failure instanceof SocketException, Promise.NO_THREAD_FAILS, failure);
  }

  /** Returns how many sockets were open. */
  int exit() {
    elector = null;
    int sockets = host.exit();
    List.copyOf(questions).forEach(it -> it.completeExceptionally(new SocketException("reset")));
    return sockets;
  }
}
