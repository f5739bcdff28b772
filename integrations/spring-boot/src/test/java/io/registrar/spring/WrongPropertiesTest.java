package io.registrar.spring;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;

/** What Boot prints when a start fails. */
@Isolated
class WrongPropertiesTest {
  @ParameterizedTest
  @CsvSource({
    "jdbc-password=hunter2, registrar.jdbc-password is unknown",
    "patience=zk://u:hunter2@h, registrar.patience",
    "options=zk://u:hunter2@h, registrar.options",
    "crash-detection=zk://u:hunter2@h, registrar.crash-detection",
    "name=zk://u:hunter2@h, registrar.name: ",
    "name=a\u200Bb, a<U+200B>b"
  })
  void theReportNamesThePropertyAndRepeatsNoSecret(String property, String words) {
    var application =
        new SpringApplicationBuilder(RegistrarAutoConfiguration.class).web(WebApplicationType.NONE);
    PrintStream out = System.out;
    PrintStream err = System.err;
    var output = new ByteArrayOutputStream();
    System.setOut(new PrintStream(output, true, UTF_8));
    System.setErr(System.out);
    try {
      assertThatException()
          .isThrownBy(
              () ->
                  application
                      .run("--registrar.storage=in_memory", "--registrar." + property)
                      .close());
    } finally {
      System.setOut(out);
      System.setErr(err);
    }
    assertThat(output.toString(UTF_8)).contains(words).doesNotContain("hunter2");
  }
}
