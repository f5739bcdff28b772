package io.registrar.spring.applications;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.leader.ElectorBuilder;
import io.registrar.leader.LeaderElector;
import io.registrar.record.Migration;
import io.registrar.record.RecordType;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;

@Tag("slow")
class MigrationsOnBootTest {
  private static final Duration LONG = Duration.ofMinutes(1);

  record Word(String text) {
    static RecordType<Word> type(String kind) {
      return RecordType.json(kind, Word.class, Word::text);
    }
  }

  private static final RecordType<Word> FIRST = Word.type("first");
  private static final RecordType<Word> SECOND = Word.type("second");
  private static final RecordType<Word> THIRD = Word.type("third");

  @Import(WithoutDatabase.class)
  static class Before {
    @Bean
    RecordType<Word> words() {
      return FIRST;
    }
  }

  @Import(WithoutDatabase.class)
  static class After {
    @Bean
    RecordType<Word> words() {
      return THIRD;
    }

    @Bean
    Migration later() {
      return Migration.of(3, "later").convert(THIRD, THIRD, it -> new Word(it.text + "d"));
    }

    @Bean
    Consumer<ElectorBuilder> ofALibrary(Migration later) {
      Migration between =
          Migration.of(2, "between").convert(SECOND, THIRD, it -> new Word(it.text + "c"));
      return builder -> builder.migrations(later, between);
    }

    @Bean
    Migration earlier() {
      return Migration.of(1, "earlier").convert(FIRST, SECOND, it -> new Word(it.text + "b"));
    }
  }

  @TempDir private Path work;

  @Test
  void beansAndCallsMigrateInTheOrderOfTheirNumbers() throws Exception {
    try (var before = start(Before.class)) {
      before
          .getBean(LeaderElector.class)
          .awaitLead(LONG)
          .applyAndWait(
              edit -> {
                edit.put(FIRST, new Word("a"));
                return true;
              })
          .result();
    }
    try (var after = start(After.class)) {
      assertThat(after.getBean(LeaderElector.class).awaitLead(LONG).registry().all(THIRD))
          .containsExactly(new Word("abcd"));
    }
  }

  private ConfigurableApplicationContext start(Class<?> version) {
    return new SpringApplicationBuilder(version)
        .web(WebApplicationType.NONE)
        .run(
            "--spring.application.name=words",
            "--registrar.storage=replicated_log",
            "--registrar.work-dir=" + work);
  }
}
