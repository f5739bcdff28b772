package io.registrar.tck;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.tck.fault.internal.MachineLoad;
import io.registrar.tck.fault.internal.MachineTooBusy;
import io.registrar.tck.wire.ClientMistake;
import io.registrar.tck.wire.MistakenClientProvider;
import io.registrar.tck.wire.WireServer;
import io.registrar.tck.wire.WireStorageProvider;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The mandatory trials find each {@link ClientMistake}. They mostly wait, so they run together. */
@Tag("release")
class ClientMistakesTest {
  private static final String TIMEOUTS = "rule_5_4_aTimeoutBoundsTheWholeCall";
  private static final String COMMITS = "rule_5_2_aCommitWhoseConnectionIsCutIsToldTruly";
  private static final String OPENS = "rule_6_4_opensThatFailAtTheNetworkLeakNothing";
  private static final String CLOSES = "rule_6_1_closeEndsInTimeAtASilentEngine";
  private static final String VISITS = "rule_6_2_openingAndClosingAreHarmlessAtEveryExchange";
  private static final ThreadLocal<ClientMistake> MISTAKE =
      ThreadLocal.withInitial(() -> ClientMistake.NONE);

  private static final Map<ClientMistake, Future<List<Throwable>>> BROKEN =
      new EnumMap<>(ClientMistake.class);
  private static final List<Future<List<Throwable>>> CORRECT = new ArrayList<>();
  private static final Map<ClientMistake, String> STARVED = new ConcurrentHashMap<>();

  @AutoClose private static WireServer server;
  @AutoClose private static Workers workers;
  private static @Nullable String seconds;

  @BeforeAll
  static void start() throws IOException {
    server = new WireServer();
    workers = new Workers();
    seconds = System.setProperty(ConnectionRules.SECONDS, "0");
    for (ClientMistake made : ClientMistake.values()) {
      switch (made) {
        case NONE ->
            List.of(COMMITS, OPENS, CLOSES, VISITS).forEach(test -> CORRECT.add(begin(made, test)));
        case TRUSTS_A_COMPACTED_LOG -> BROKEN.put(made, begin(made, COMMITS));
        case SAYS_GOODBYE_WITHOUT_A_TIMEOUT -> BROKEN.put(made, begin(made, CLOSES));
        case OPEN_RESETS_THE_GUARD -> BROKEN.put(made, begin(made, VISITS));
        case REFUSED_OPEN_LEAVES_A_THREAD, CUT_OPEN_LEAVES_A_CONNECTION ->
            BROKEN.put(made, begin(made, OPENS));
        default -> BROKEN.put(made, begin(made, TIMEOUTS));
      }
    }
  }

  @AfterAll
  static void restore() {
    if (seconds == null) {
      System.clearProperty(ConnectionRules.SECONDS);
    } else {
      System.setProperty(ConnectionRules.SECONDS, seconds);
    }
  }

  @Test
  void aClientWithoutAMistakeIsAccepted() throws Throwable {
    for (Future<List<Throwable>> run : CORRECT) {
      assertThat(failuresOf(run)).isEmpty();
    }
  }

  @ParameterizedTest
  @CsvSource({
    "TIMES_EACH_STEP, 5.4, open had not;acquire had not;commit had not;a feed's next had not",
    "TIMES_EACH_ATTEMPT, 5.4, confirm had not;read had not;readHead had not;snapshot's next had not;leader had not",
    "RESOLVES_WITH_A_NEW_TIMEOUT, 5.4, commit had not;was lost",
    "SHARES_ONE_LOCK, 5.4, acquire had not;commit had not;read had not;an earlier acquire;an earlier commit;an earlier read",
    "TRUSTS_A_COMPACTED_LOG, 5.2, that session commits again;FencedException",
    "SAYS_GOODBYE_WITHOUT_A_TIMEOUT, 6.1, close with a session had not",
    "OPEN_RESETS_THE_GUARD, 6.2, another storage is opened",
    "REFUSED_OPEN_LEAVES_A_THREAD, 6.4, grew in each;connector",
    "CUT_OPEN_LEAVES_A_CONNECTION, 6.4, grew in each;socket"
  })
  void aMistakeIsPutDownToItsRule(ClientMistake made, String rule, String words) throws Throwable {
    List<Throwable> failures = failuresOf(Objects.requireNonNull(BROKEN.get(made)));
    try {
      assertThat(failures).singleElement().isInstanceOf(RuleBroken.class);
      assertThat(failures.get(0).getMessage())
          .startsWith("rule " + rule)
          .contains(words.split(";", -1));
    } catch (AssertionError missed) {
      String starved = STARVED.get(made);
      if (starved != null) { // the kit then blames no late call, and a trial can miss its fault
        throw new MachineTooBusy(starved + ", which may explain this: " + missed.getMessage());
      }
      throw missed;
    }
  }

  private static Future<List<Throwable>> begin(ClientMistake made, String test) {
    return workers.start(
        () -> {
          MISTAKE.set(made);
          MachineLoad load = MachineLoad.watch();
          List<Throwable> failures =
              BrokenStoragesTest.run(Mistaken.class, MistakenClientProvider.class, test);
          load.starvation().ifPresent(how -> STARVED.put(made, how));
          return failures;
        });
  }

  private static List<Throwable> failuresOf(Future<List<Throwable>> run) throws Throwable {
    try {
      return run.get(10, TimeUnit.MINUTES);
    } catch (ExecutionException e) {
      throw Objects.requireNonNullElse(e.getCause(), e);
    }
  }

  /** The kit's class, run by {@link BrokenStoragesTest#run} alone. */
  static class Mistaken extends StorageTck {
    private final ClientMistake mistake = MISTAKE.get();

    @Override
    protected StorageTarget target(Path directory) {
      return at(StorageTarget.of(MistakenClientProvider.class, directory), server.address())
          .with(MistakenClientProvider.MISTAKE.name(), mistake.name());
    }

    @Override
    protected Faults faults() {
      return Faults.none()
          .withConnection(server.address(), Mistaken::at)
          .withForgetting(MistakenClientProvider::forget);
    }

    private static StorageTarget at(StorageTarget target, InetSocketAddress address) {
      return target.with(WireStorageProvider.PORT.name(), Integer.toString(address.getPort()));
    }
  }
}
