package io.registrar.tck;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectMethod;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectUniqueId;

import io.registrar.fixture.checkout.Checkout;
import io.registrar.spi.support.Deadline;
import io.registrar.tck.fault.internal.MachineTooBusy;
import io.registrar.tck.plain.ChosenStorageProvider;
import io.registrar.tck.plain.ForgetfulPlainStorage;
import io.registrar.tck.plain.PlainStorageProvider;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.platform.engine.DiscoverySelector;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.discovery.MethodSelector;
import org.junit.platform.launcher.LauncherDiscoveryRequest;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/**
 * The kit can fail: each broken storage is rejected by the rule that names its fault. That the same
 * rules pass where nothing is broken is shown by {@link PlainTckTest} and {@link
 * SharedPlainTckTest}.
 */
class BrokenStoragesTest {
  private static final int ATTEMPTS = 20;

  /** A busy machine can take minutes for one attempt, and must not run into the test's timeout. */
  private static final Duration REPEATED_FOR = Duration.ofMinutes(3);

  static Stream<Arguments> broken() {
    return KillMatrix.rows().stream().map(row -> Arguments.of(row.rule(), row.storage()));
  }

  @Tag("release")
  @Execution(ExecutionMode.CONCURRENT)
  @ParameterizedTest(name = "rule {0} rejects {1}")
  @MethodSource("broken")
  void isRejectedByItsRule(String rule, Class<?> provider) {
    List<Throwable> failures = run(KitOfTheBroken.class, provider, rule);
    assertThat(failures).isNotEmpty().allMatch(RuleBroken.class::isInstance);
    assertThat(failures).allMatch(failure -> ((RuleBroken) failure).rule().equals(rule));
    assertThat(failures.get(0))
        .hasMessageContaining("rule " + rule + " is broken")
        .hasMessageContaining("expected: ")
        .hasMessageContaining("look at: ")
        .hasMessageContaining("repeat: ");
  }

  @Test
  void theKillMatrixOfTheDocumentationIsThis() throws Exception {
    Files.writeString(Path.of("target", "kill-matrix.md"), KillMatrix.markdown());
    assertThat(Files.readString(Checkout.file("tck/README.md"))).contains(KillMatrix.markdown());
  }

  /**
   * Runs one rule's tests, or one test by its name, on a storage, and answers how they failed. A
   * test for which the machine was too busy gives no verdict, so it is repeated unless another has
   * failed.
   *
   * @throws MachineTooBusy if there is still no verdict
   */
  static List<Throwable> run(Class<? extends StorageTck> kit, Class<?> provider, String rule) {
    return run(kit, provider, rule, Deadline.after(REPEATED_FOR));
  }

  /** As {@link #run}, but no repetition begins after the deadline. */
  static List<Throwable> run(
      Class<? extends StorageTck> kit, Class<?> provider, String rule, Deadline repetitions) {
    Failures failures = execute(provider, testsOf(kit, rule));
    for (int attempt = 1; failures.causes.isEmpty() && !failures.notRun.isEmpty(); attempt++) {
      if (attempt == ATTEMPTS || repetitions.hasPassed()) {
        throw failures.notRun.values().iterator().next();
      }
      failures =
          execute(
              provider, failures.notRun.keySet().stream().map(id -> selectUniqueId(id)).toList());
    }
    return failures.causes;
  }

  /** As {@link #run}, but repeats nothing. */
  static List<Throwable> runOnce(Class<? extends StorageTck> kit, Class<?> provider, String rule) {
    return execute(provider, testsOf(kit, rule)).causes;
  }

  private static List<MethodSelector> testsOf(Class<? extends StorageTck> kit, String rule) {
    return RuleCatalogue.tests().stream()
        .filter(test -> isOf(rule, test))
        .map(test -> selectMethod(kit, test))
        .toList();
  }

  private static boolean isOf(String rule, Method test) {
    boolean aboutTheCatalog = test.getName().endsWith("theProviderIsFoundByItsName");
    return (test.getAnnotation(Rule.class).value().equals(rule) && !aboutTheCatalog)
        || test.getName().equals(rule);
  }

  private static Failures execute(Class<?> provider, List<? extends DiscoverySelector> tests) {
    KitOfTheBroken.PROVIDER.set(provider);
    LauncherDiscoveryRequest request =
        LauncherDiscoveryRequestBuilder.request()
            .configurationParameter("junit.jupiter.execution.parallel.enabled", "false")
            .configurationParameter("junit.jupiter.extensions.autodetection.enabled", "false")
            .selectors(tests)
            .build();
    Failures failures = new Failures();
    LauncherFactory.create().execute(request, failures);
    assertFalse(failures.started.isEmpty() && failures.causes.isEmpty(), "no test ran of " + tests);
    return failures;
  }

  /** The kit, run by {@link #run} alone. */
  static class KitOfTheBroken extends StorageTck {
    /** The storage under test. It is thread-local because several are tested in parallel. */
    static final ThreadLocal<Class<?>> PROVIDER =
        ThreadLocal.withInitial(() -> PlainStorageProvider.class);

    private final Class<?> provider = PROVIDER.get();

    @Override
    protected StorageTarget target(Path directory) {
      return ChosenStorageProvider.target(provider, directory);
    }

    @Override
    protected Faults faults() {
      return PlainTckTest.plainFaults().withForgetting(ForgetfulPlainStorage::forget);
    }
  }

  private static final class Failures implements TestExecutionListener {
    final List<TestIdentifier> started = new ArrayList<>();
    final List<Throwable> causes = new ArrayList<>();
    final Map<String, MachineTooBusy> notRun = new LinkedHashMap<>();

    @Override
    public void executionStarted(TestIdentifier test) {
      if (test.isTest()) {
        started.add(test);
      }
    }

    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
      if (result.getStatus() == TestExecutionResult.Status.FAILED) {
        result.getThrowable().ifPresent(causes::add);
      } else if (result.getThrowable().orElse(null) instanceof MachineTooBusy busy) {
        notRun.put(test.getUniqueId(), busy);
      }
    }
  }
}
