package io.registrar.example.jobs;

import io.registrar.record.RecordType;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;

/** A job service of which any instance answers any request. */
@SpringBootApplication(proxyBeanMethods = false)
class JobService {
  public static void main(String[] arguments) {
    SpringApplication.run(JobService.class, arguments);
  }

  @Bean
  static RecordType<Job> jobs() {
    return Job.TYPE;
  }
}
