package io.registrar.internal.base.library;

import static java.util.stream.Collectors.joining;

import java.io.IOException;
import java.io.InputStream;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import org.slf4j.LoggerFactory;

/**
 * Registrar's jars call each other's internal classes, so those of two releases do not link. This
 * only explains such a failure: a stray jar that is never used stops nobody.
 */
public final class MixedReleases {
  private static final List<String> ARTIFACTS =
      List.of(
          "registrar-api",
          "backend-jdbc",
          "backend-leveldb",
          "backend-replicated-log",
          "backend-zookeeper",
          "registrar-admin",
          "registrar-shedlock",
          "registrar-spring-boot-starter");

  private MixedReleases() {}

  /** What to add to the message of this failure, which is nothing if the jars cannot be why. */
  public static String adviceAfter(Throwable failure) {
    return failure instanceof LinkageError ? advice().map(it -> "; " + it).orElse("") : "";
  }

  /** Names each jar's release and the remedy, if there are several releases. */
  public static Optional<String> advice() {
    Map<String, String> releases = new LinkedHashMap<>();
    for (String artifact : ARTIFACTS) {
      releaseOf(artifact).ifPresent(release -> releases.put(artifact, release));
    }
    if (Set.copyOf(releases.values()).size() < 2) {
      return Optional.empty();
    }
    return Optional.of(
        "Registrar's jars are of several releases ("
            + releases.entrySet().stream()
                .map(it -> it.getKey() + " " + it.getValue())
                .collect(joining(", "))
            + "); use one release for all, see docs/upgrading.md");
  }

  /** Maven's own note is the only one that the jars of every release have. */
  private static Optional<String> releaseOf(String artifact) {
    String name = "META-INF/maven/io.registrar/" + artifact + "/pom.properties";
    ClassLoader loader = MixedReleases.class.getClassLoader();
    try (InputStream file =
        loader == null
            ? ClassLoader.getSystemResourceAsStream(name)
            : loader.getResourceAsStream(name)) {
      Properties note = new Properties();
      if (file != null) {
        note.load(file);
      }
      return Optional.ofNullable(note.getProperty("version"));
    } catch (IOException e) {
      LoggerFactory.getLogger(MixedReleases.class).warn("{} cannot be read", name, e);
      return Optional.empty();
    }
  }
}
