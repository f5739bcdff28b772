package io.registrar.example.jobs;

import io.registrar.Refusal;
import io.registrar.Registrar;
import io.registrar.RegistrarException;
import io.registrar.RequestKey;
import io.registrar.leader.LeaderElector;
import io.registrar.spi.UnavailableException;
import jakarta.servlet.http.HttpServletRequest;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.MDC;
import org.springframework.http.HttpStatus;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

/** Writes on the leader, to which the starter brings the request, and reads on any instance. */
@RestController
@RequestMapping("/jobs")
class JobController {
  private static final Logger LOG = LoggerFactory.getLogger(JobController.class);
  private static final Duration READ_WITHIN = Duration.ofSeconds(15);

  private final LeaderElector elector;

  JobController(LeaderElector elector) {
    this.elector = elector;
  }

  record Submission(@Nullable String command) {}

  @PostMapping
  @ResponseStatus(HttpStatus.CREATED)
  Job submit(
      @RequestHeader("Idempotency-Key") String key,
      @RequestBody Submission submission,
      HttpServletRequest http,
      Registrar registrar)
      throws Refusal, RegistrarException, InterruptedException {
    String command = submission.command();
    if (command == null || command.isBlank()) {
      throw new Refusal(Refusal.Cause.INVALID, "a job needs a command");
    }
    Job job = new Job(UUID.randomUUID().toString(), command, Optional.empty());
    String scope = "everybody"; // with logins: the user's name
    String fingerprint =
        RequestKey.fingerprintOf(
            Arrays.asList(
                http.getMethod(), http.getRequestURI(), http.getQueryString(), submission));
    // A new program gives the fingerprint to "of". This one's last version gave the command, and
    // knows no other, so the two change places only once that version cannot lead again.
    RequestKey request = RequestKey.of(scope, key, command).alsoAccepting(fingerprint);
    try (var logged = MDC.putCloseable("key", key)) {
      return registrar
          .applyAndWait(
              request.once(
                  Job.class,
                  edit -> {
                    LOG.debug("storing job {}", job.id()); // has the key, whichever thread runs it
                    edit.put(Job.TYPE, job);
                    return job;
                  }))
          .result();
    }
  }

  @GetMapping("/{id}")
  ResponseEntity<Job> job(@PathVariable String id)
      throws UnavailableException, InterruptedException {
    return ResponseEntity.of(elector.current(READ_WITHIN).get(Job.TYPE, id));
  }

  @GetMapping
  List<Job> jobs() throws UnavailableException, InterruptedException {
    return elector.current(READ_WITHIN).all(Job.TYPE).toList();
  }
}
