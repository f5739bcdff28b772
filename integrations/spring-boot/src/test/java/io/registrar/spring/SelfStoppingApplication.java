package io.registrar.spring;

import io.registrar.Registrar;
import io.registrar.leader.LeaderElector;
import io.registrar.leader.LeaderEnd;
import io.registrar.leader.LeaderListener;
import io.registrar.spring.StarterLifecycleTest.Flag;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.support.GenericApplicationContext;

/** An application in which one listener bean stops it, and another has a last write to make. */
public final class SelfStoppingApplication {
  @ImportAutoConfiguration({RegistrarAutoConfiguration.class, ShedLockAutoConfiguration.class})
  static class Starter {}

  private final CompletableFuture<ConfigurableApplicationContext> context =
      new CompletableFuture<>();
  private final CompletableFuture<LeaderElector> elector = new CompletableFuture<>();
  private final Consumer<String> steps;

  private SelfStoppingApplication(Consumer<String> steps) {
    this.steps = steps;
  }

  public static void main(String[] arguments) {
    start(
        step -> System.out.println("step: " + step),
        app ->
            LeaderListener.every(
                Duration.ofHours(1),
                registrar -> {
                  int status = SpringApplication.exit(app.context(), () -> 7);
                  // This throws if the JVM has begun to end by itself.
                  Runtime.getRuntime().addShutdownHook(new Thread(() -> {}));
                  System.exit(status);
                }));
  }

  static void start(
      Consumer<String> steps, Function<SelfStoppingApplication, LeaderListener> stopping) {
    var app = new SelfStoppingApplication(steps);
    SpringApplication boot = new SpringApplication(Starter.class);
    boot.addInitializers(
        context -> {
          var beans = (GenericApplicationContext) context;
          beans.registerBean("oldest", DisposableBean.class, () -> app::destroy);
          beans.registerBean("saving", LeaderListener.class, () -> app.new LastWrite());
          beans.registerBean("stopping", LeaderListener.class, () -> stopping.apply(app));
        });
    var context =
        boot.run("--spring.main.web-application-type=none", "--registrar.storage=in_memory");
    app.elector.complete(context.getBean(LeaderElector.class));
    app.context.complete(context);
  }

  /** Waits until the application has started. */
  ConfigurableApplicationContext context() {
    return context.join();
  }

  void close() {
    context().close();
    note("closed");
  }

  private void destroy() {
    note("destroyed when " + elector.join().health().state());
  }

  private void note(String step) {
    steps.accept(step + (Thread.currentThread().isInterrupted() ? ", interrupted" : ""));
  }

  private final class LastWrite implements LeaderListener {
    private final CompletableFuture<Registrar> registrar = new CompletableFuture<>();

    @Override
    public void startLeading(Registrar given) {
      registrar.complete(given);
    }

    @Override
    public void stopLeading(LeaderEnd why) {
      registrar
          .join()
          .apply(
              edit -> {
                edit.put(Flag.TYPE, new Flag("last"));
                return true;
              })
          .join();
      note("saved");
    }
  }
}
