package io.registrar.release;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.fixture.checkout.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The version is set in the root's POM alone. What a reader copies from the manual follows it. */
class VersionTest {
  @ParameterizedTest
  @CsvSource({
    "../README, backend-leveldb(?::|</artifactId><version>)([^<`\"]*)",
    "tutorial, registrar-bom</artifactId><version>(.*?)<",
    "tutorial, registrar-(\\d\\S*?)(?:[.]tar|/)",
    "spring-boot, registrar-bom</artifactId><version>(.*?)<",
    "spring-job, registrar-bom</artifactId><version>(.*?)<",
    "embedding, registrar-bom</artifactId><version>(.*?)<",
    "embedding, registrar-bom:([^\"]*)",
    "embedding, feature-flags-(\\S*)[.]jar",
    "writing-a-backend, mvstore-backend-(\\S*)[.]jar",
    "installing, registrar-(\\d\\S*?)(?:[.]tar| )"
  })
  void theManualNamesIt(String page, String place) throws IOException {
    assertThat(found("docs/" + page + ".md", place))
        .as("in %s.md", page)
        .isNotEmpty()
        .containsOnly(version());
  }

  @Test
  void theChangelogBeginsWithIt() throws IOException {
    assertThat(found("CHANGELOG.md", "(?m)^## (.*)").get(0))
        .isEqualTo(version().endsWith("-SNAPSHOT") ? "Unreleased" : version());
  }

  private static String version() throws IOException {
    return found("pom.xml", "<revision>(.*)<").get(0);
  }

  private static List<String> found(String file, String pattern) throws IOException {
    String text = Files.readString(Checkout.file(file));
    return Pattern.compile(pattern).matcher(text).results().map(it -> it.group(1)).toList();
  }
}
