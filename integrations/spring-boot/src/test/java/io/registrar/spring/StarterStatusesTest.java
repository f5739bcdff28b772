package io.registrar.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.OutcomeUnknownException;
import io.registrar.Principal;
import io.registrar.Refusal;
import io.registrar.Registrar;
import io.registrar.RegistrarOptions;
import io.registrar.RequestKey;
import io.registrar.memory.SharedMemory;
import io.registrar.record.MasterInfo;
import io.registrar.record.RecordType;
import io.registrar.record.Records;
import io.registrar.spi.StoredRecord;
import io.registrar.spi.UnavailableException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

/** What clients see of our failures, without forwarding. */
class StarterStatusesTest {
  @AutoClose private static ConfigurableApplicationContext context;

  @Configuration(proxyBeanMethods = false)
  @EnableAutoConfiguration
  @Import({Failing.class, Handling.class})
  static class Application {}

  record Note(String id) {}

  @RestController
  static class Failing {
    @PostMapping("/refused/{cause}")
    Object refused(@PathVariable Refusal.Cause cause, Registrar registrar) throws Exception {
      return registrar
          .applyAndWait(
              edit -> {
                throw new Refusal(cause, "a \"reason\"");
              })
          .result();
    }

    @PostMapping("/empty-key")
    Object emptyKey() {
      return RequestKey.of("", "", "");
    }

    @PostMapping("/long-id")
    Object longId(Registrar registrar) {
      return registrar.registry().get(MasterInfo.TYPE, "x".repeat(600));
    }

    @PostMapping("/no-name")
    Object noName(Registrar registrar) {
      return registrar.apply(edit -> new Principal("")).join();
    }

    @PostMapping("/unreadable")
    Object unreadable() {
      byte[] withoutId = "{\"id\":\"\"}".getBytes(StandardCharsets.UTF_8);
      RecordType<Note> type = RecordType.json("note", Note.class, Note::id);
      return Records.load(List.of(new StoredRecord(type.key("n"), withoutId)), List.of())
          .get(type, "n");
    }

    @PostMapping("/reused")
    Object reused(Registrar registrar) throws Exception {
      registrar.applyAndWait(RequestKey.of("", "k", "one").once(String.class, edit -> "")).result();
      return registrar
          .applyAndWait(RequestKey.of("", "k", "two").once(String.class, edit -> ""))
          .result();
    }

    @PostMapping("/ended")
    Object ended() throws Exception {
      try (var storage = new SharedMemory().open()) {
        Registrar closed =
            Registrar.recover(
                storage, RegistrarOptions.leading(new MasterInfo("m", "", "", "")).build());
        closed.close();
        return closed.apply(edit -> "").join();
      }
    }

    @PostMapping("/unavailable")
    void unavailable() throws UnavailableException {
      throw new UnavailableException("secret server");
    }

    @PostMapping("/unknown")
    void unknown() throws Exception {
      var hidden =
          OutcomeUnknownException.class.getDeclaredConstructor(String.class, Throwable.class);
      hidden.setAccessible(true);
      throw hidden.newInstance("secret server", new UnavailableException("its cause"));
    }
  }

  @RestController
  static class Handling {
    @PostMapping("/handled")
    void handled() throws Refusal {
      throw new Refusal(Refusal.Cause.CONFLICT, "no");
    }

    @ExceptionHandler
    @ResponseStatus(HttpStatus.GONE)
    String own(Refusal refusal) {
      return "its own";
    }
  }

  @BeforeAll
  static void start() {
    context =
        SpringApplication.run(
            Application.class,
            "--registrar.storage=in_memory",
            "--server.address=127.0.0.1",
            "--server.port=0");
  }

  @ParameterizedTest
  @CsvSource({
    "/refused/INVALID, 400, a \\\"reason",
    "/refused/FORBIDDEN, 403, unchanged",
    "/refused/UNKNOWN, 404, unchanged",
    "/refused/CONFLICT, 409, unchanged",
    "/refused/LIMIT, 413, unchanged",
    "/empty-key, 400, must not be empty",
    "/long-id, 400, 600 bytes",
    "/no-name, 400, unchanged",
    "/unreadable, 500, Internal Server Error",
    "/reused, 409, \"keyWasUsed\":true",
    "/ended, 503, unchanged",
    "/unavailable, 503, unchanged",
    "/unknown, 500, may or may not",
    "/handled, 410, its own"
  })
  void aFailureHasItsStatus(String path, int status, String text) throws Exception {
    var answer = new WebInstance(context).post(path, "");
    assertThat(answer.statusCode()).isEqualTo(status);
    assertThat(answer.body()).contains(text).doesNotContain("secret");
    assertThat(answer.body().contains("keyWasUsed")).isEqualTo(path.equals("/reused"));
    assertThat(answer.headers().firstValue("Retry-After").isPresent()).isEqualTo(status == 503);
  }
}
