package io.registrar.spring;

import io.micrometer.observation.ObservationRegistry;
import io.registrar.shedlock.internal.ScheduledTurn;
import java.lang.reflect.Method;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.ProxyMethodInvocation;
import org.springframework.aop.support.AopUtils;
import org.springframework.aop.support.StaticMethodMatcherPointcutAdvisor;
import org.springframework.context.EmbeddedValueResolverAware;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.annotation.Schedules;
import org.springframework.scheduling.annotation.SchedulingConfigurer;
import org.springframework.scheduling.config.ScheduledTaskRegistrar;
import org.springframework.scheduling.support.CronExpression;
import org.springframework.scheduling.support.ScheduledMethodRunnable;
import org.springframework.util.StringUtils;
import org.springframework.util.StringValueResolver;

/**
 * Tells the lock provider which scheduled method asks, so that it can make up for a missed turn.
 */
@SuppressWarnings("serial") // Spring's base class is serializable, but no proxy here is stored
final class LockedSchedules extends StaticMethodMatcherPointcutAdvisor
    implements SchedulingConfigurer, EmbeddedValueResolverAware {
  private static final String LOCK = "net.javacrumbs.shedlock.spring.annotation.SchedulerLock";

  private volatile StringValueResolver values = text -> text;
  private volatile @Nullable ScheduledTaskRegistrar tasks;

  LockedSchedules() {
    setOrder(HIGHEST_PRECEDENCE); // around ShedLock's advice
    setAdvice((MethodInterceptor) this::announce);
  }

  @Override
  public void setEmbeddedValueResolver(StringValueResolver resolver) {
    values = resolver;
  }

  @Override
  public void configureTasks(ScheduledTaskRegistrar registrar) {
    tasks = registrar;
  }

  @Override
  public boolean matches(Method called, Class<?> target) {
    Method method = AopUtils.getMostSpecificMethod(called, target);
    return method.getReturnType() == void.class
        && method.getParameterCount() == 0
        && AnnotatedElementUtils.isAnnotated(method, LOCK)
        && !schedulesOf(method).isEmpty();
  }

  private static Set<Scheduled> schedulesOf(Method method) {
    return AnnotatedElementUtils.getMergedRepeatableAnnotations(
        method, Scheduled.class, Schedules.class);
  }

  private @Nullable Object announce(MethodInvocation call) throws Throwable {
    ScheduledTaskRegistrar scheduling = tasks;
    if (scheduling != null && call instanceof ProxyMethodInvocation proxied) {
      Class<?> target = AopUtils.getTargetClass(proxied.getProxy());
      List<Scheduled> schedules =
          schedulesOf(AopUtils.getMostSpecificMethod(call.getMethod(), target)).stream()
              .filter(it -> !Scheduled.CRON_DISABLED.equals(values.resolveStringValue(it.cron())))
              .toList();
      if (!schedules.isEmpty()) {
        ScheduledTurn.ASKING.set(
            new Turn(proxied.getProxy(), call.getMethod(), schedules, scheduling, values));
      }
    }
    try {
      return call.proceed();
    } finally {
      ScheduledTurn.ASKING.remove();
    }
  }

  private record Turn(
      Object bean,
      Method method,
      List<Scheduled> schedules,
      ScheduledTaskRegistrar tasks,
      StringValueResolver values)
      implements ScheduledTurn {
    @Override
    public String name() {
      return method.toString();
    }

    @Override
    public boolean isShared() {
      return schedules.stream()
          .anyMatch(it -> CronExpression.isValidExpression(resolved(it.cron())));
    }

    @Override
    public Optional<Instant> dueAfter(Instant moment) {
      return schedules.stream()
          .filter(it -> CronExpression.isValidExpression(resolved(it.cron())))
          .map(it -> CronExpression.parse(resolved(it.cron())).next(moment.atZone(zoneOf(it))))
          .filter(Objects::nonNull)
          .map(Instant::from)
          .min(Instant::compareTo);
    }

    private ZoneId zoneOf(Scheduled schedule) {
      String zone = resolved(schedule.zone());
      return zone.isEmpty()
          ? ZoneId.systemDefault()
          : StringUtils.parseTimeZoneString(zone).toZoneId();
    }

    private String resolved(String text) {
      return Objects.requireNonNullElse(values.resolveStringValue(text), "");
    }

    @Override
    public void repeat() {
      var observations =
          Objects.requireNonNullElse(tasks.getObservationRegistry(), ObservationRegistry.NOOP);
      String scheduler = schedules.get(0).scheduler();
      var run = new ScheduledMethodRunnable(bean, method, scheduler, () -> observations);
      var unused = Objects.requireNonNull(tasks.getScheduler()).schedule(run, Instant.now());
    }
  }
}
