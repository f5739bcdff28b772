package io.registrar.tck;

import java.lang.reflect.Method;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.MethodDescriptor;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.MethodOrdererContext;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.platform.commons.support.ReflectionSupport;

/**
 * Starts long tests first, so that parallel tests finish together. An order set in the run's
 * configuration takes precedence.
 */
final class LongestFirst implements MethodOrderer {
  /**
   * Those that start processes, or wait for a server to detect that one died; the histories are
   * longest.
   */
  private static final List<Class<?>> LONG =
      List.of(
          HistoryRules.class,
          CutOffRules.class,
          ElectionRules.class,
          EngineRules.class,
          ReplicaRules.class,
          ConnectionRules.class,
          DurabilityRules.class,
          LifeCycleRules.class,
          LargeStepRules.class,
          ReplayRules.class,
          SharedRules.class);

  @Override
  public void orderMethods(MethodOrdererContext context) {
    context
        .getConfigurationParameter(DEFAULT_ORDER_PROPERTY_NAME)
        .filter(name -> !name.isBlank())
        .ifPresentOrElse(
            name -> named(name).orderMethods(context),
            () -> context.getMethodDescriptors().sort(Comparator.comparingInt(LongestFirst::rank)));
  }

  private static MethodOrderer named(String orderer) {
    return (MethodOrderer)
        ReflectionSupport.newInstance(
            ReflectionSupport.tryToLoadClass(orderer.strip())
                .getOrThrow(e -> new IllegalArgumentException("no such order: " + orderer, e)));
  }

  private static int rank(MethodDescriptor test) {
    Method method = test.getMethod();
    int rank = LONG.indexOf(method.getDeclaringClass());
    return rank < 0 ? LONG.size() : rank;
  }

  /** Ordering does not force sequential execution. */
  @Override
  public Optional<ExecutionMode> getDefaultExecutionMode() {
    return Optional.empty();
  }
}
