package io.registrar.example.scheduled;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.fixture.checkout.Checkout;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.springframework.boot.SpringBootVersion;

/** What {@code docs/spring-job.md} tells its reader to type, for the Boot that runs the test. */
record SpringJobPage(String text) {
  private static final boolean BOOT_3 = SpringBootVersion.getVersion().startsWith("3.");

  private static final String WEB =
      "/org/springframework/boot/(?!.*(actuator|health|micrometer|-test))"
          + "|/org/springframework/spring-(?!test)|/org/apache/(tomcat|logging)/|/ch/qos/"
          + "|/org/(slf4j|yaml|jspecify)/|/commons-logging/|/jackson/|/jakarta/annotation/"
          + "|/micrometer-(observation|commons)/";

  /**
   * The entries of this module's class path that each dependency brings. The module has more, such
   * as the admin port, on which the page must not rely.
   */
  private static final Map<String, String> BROUGHT_BY =
      Map.of(
          BOOT_3 ? "spring-boot-starter-web" : "spring-boot-starter-webmvc",
          WEB,
          "spring-boot-starter-actuator",
          "/spring-boot-[^/]*(actuator|health|micrometer)|/micrometer-(core|jakarta9)/"
              + "|/HdrHistogram/|/LatencyUtils/",
          "registrar-spring-boot-starter",
          "/spring-boot/target/|/registrar-spring-boot-starter/|/registrar-api/|/pcollections/"
              + "|/httpcore5/",
          "backend-jdbc",
          "/backend-jdbc/|/org/jdbi/|/geantyref/|/HikariCP/|/org/postgresql/",
          "registrar-shedlock",
          "/shedlock/target/|/registrar-shedlock/",
          "shedlock-spring",
          "/net/javacrumbs/");

  static SpringJobPage read() throws IOException {
    return new SpringJobPage(Files.readString(Checkout.file("docs/spring-job.md")));
  }

  /** The first group of the pattern's only match. */
  String only(String pattern) {
    List<String> found = all(pattern, text);
    assertThat(found).as("%s in docs/spring-job.md", pattern).hasSize(1);
    return found.get(0);
  }

  String block(String language) {
    return only("(?s)```" + language + "\n(.*?)```");
  }

  /** The test's class path, without all that the page's dependencies do not bring. */
  String classPath() {
    List<String> entries = List.of(System.getProperty("java.class.path").split(File.pathSeparator));
    List<String> brought = dependencies().stream().flatMap(it -> broughtBy(it, entries)).toList();
    assertThat(brought)
        .as("the versions that the page names")
        .anyMatch(it -> it.contains("/shedlock-spring-" + shedLockVersion() + ".jar"))
        .anyMatch(it -> it.contains("/spring-boot-" + bootVersion() + "."));
    return String.join(File.pathSeparator, entries.stream().filter(brought::contains).toList());
  }

  private List<String> dependencies() {
    String web = BOOT_3 ? only("On Boot 3.5, take `(.*?)`") : "$0";
    String listed = only("(?s)\n  <dependencies>(.*?)</dependencies>");
    return all("<artifactId>(.*?)<", listed.replaceAll("spring-boot-starter-webmvc", web));
  }

  private String shedLockVersion() {
    return only(BOOT_3 ? "ShedLock `(.*?)`" : "shedlock-spring</artifactId><version>(.*?)<");
  }

  private String bootVersion() {
    return only(BOOT_3 ? "On Boot (\\S+)," : "starter-parent</artifactId><version>(.*?)<");
  }

  private static Stream<String> broughtBy(String dependency, List<String> entries) {
    assertThat(BROUGHT_BY).containsKey(dependency);
    return entries.stream().filter(Pattern.compile(BROUGHT_BY.get(dependency)).asPredicate());
  }

  private static List<String> all(String pattern, String text) {
    return Pattern.compile(pattern).matcher(text).results().map(it -> it.group(1)).toList();
  }
}
