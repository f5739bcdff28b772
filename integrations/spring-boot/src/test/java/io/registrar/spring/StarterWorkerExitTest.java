package io.registrar.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.leader.LeaderElector;
import io.registrar.leader.LeaderListener;
import io.registrar.tck.fault.ChildJvm;
import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.event.EventListener;
import org.springframework.core.env.Environment;
import org.springframework.util.Assert;

/** The status with which an application without a web server ends. */
class StarterWorkerExitTest {
  @Configuration(proxyBeanMethods = false)
  @ImportAutoConfiguration(RegistrarAutoConfiguration.class)
  public static class Worker {
    public static void main(String[] arguments) {
      SpringApplication.run(
          Worker.class,
          "--spring.main.web-application-type=none",
          "--registrar.storage=in_memory",
          arguments[0]);
    }

    @Bean
    LeaderListener work(Environment settings) {
      return registrar -> Assert.state(!settings.containsProperty("fail"), "the work has failed");
    }

    @EventListener
    void finish(ApplicationReadyEvent ready) {
      if (ready.getApplicationContext().getEnvironment().containsProperty("finish")) {
        ready.getApplicationContext().getBean(LeaderElector.class).close();
      }
    }
  }

  @ParameterizedTest
  @CsvSource({"--finish, 0", "--fail, 1"})
  void saysWhetherItsElectorHasFailed(String argument, int status) throws IOException {
    try (ChildJvm worker = ChildJvm.start(Worker.class, Duration.ofMinutes(2), argument)) {
      assertThat(worker.awaitExit()).isEqualTo(status);
      assertThat(worker.errorText()).doesNotContain("Exception in thread");
    }
  }
}
