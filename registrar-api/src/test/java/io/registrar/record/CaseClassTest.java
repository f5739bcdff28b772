package io.registrar.record;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.module.SimpleModule;
import io.registrar.testing.TestRegistrar;
import org.junit.jupiter.api.Test;
import scala.Product;

/** The refusal of a class like those that Scala compiles names the module that stores it. */
class CaseClassTest {
  static class Job implements Product {
    private final String command;

    Job(String command) {
      this.command = command;
    }

    public String command() {
      return command;
    }
  }

  /** With {@code @BeanProperty} it can be written, but not read. */
  static final class BeanJob extends Job {
    BeanJob(String command, int unused) {
      super(command + unused);
    }

    public String getCommand() {
      return command();
    }
  }

  /** Jackson takes a public constructor of one text for a reader of that text. */
  public static final class Name implements Product {
    public final String text;

    public Name(String text) {
      this.text = text;
    }
  }

  record Queue(Job first) {}

  @Test
  void theModuleIsNamedWhereverItFails() {
    assertThatThrownBy(() -> put(JsonCodec.of(Job.class), new Job("ls")))
        .hasMessageContainingAll("Job is a Scala class", "jackson-module-scala");
    assertThatThrownBy(() -> put(JsonCodec.of(BeanJob.class), new BeanJob("ls", 1)))
        .hasMessageContainingAll("BeanJob is a Scala class", "jackson-module-scala");
    assertThatThrownBy(() -> put(JsonCodec.of(Name.class), new Name("ls")))
        .hasMessageContainingAll("Name is a Scala class", "jackson-module-scala");
    JsonCodec<Queue> withAnother = JsonCodec.of(Queue.class).withModules(new SimpleModule("other"));
    assertThatThrownBy(() -> put(withAnother, new Queue(new Job("ls"))))
        .hasMessageContainingAll("Job is a Scala class", "jackson-module-scala");
  }

  @Test
  void aCodecThatHasTheModuleIsNotToldToAddIt() {
    JsonCodec<Job> codec =
        JsonCodec.of(Job.class).withModules(new SimpleModule("DefaultScalaModule"));
    assertThatThrownBy(() -> put(codec, new Job("ls")))
        .hasMessageContaining("No serializer")
        .hasMessageNotContaining("jackson-module-scala");
  }

  private static <V> void put(JsonCodec<V> codec, V value) {
    RecordType<V> type = RecordType.of("job", codec, it -> "a");
    try (TestRegistrar registrar = TestRegistrar.of(type)) {
      registrar.apply(
          edit -> {
            edit.put(type, value);
            return true;
          });
    }
  }
}
