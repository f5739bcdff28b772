package io.registrar.internal.base.library;

import static java.util.stream.Collectors.joining;

import io.registrar.internal.base.message.Causes;
import java.net.URL;
import java.util.List;
import java.util.stream.Stream;

/**
 * The libraries of which a host may bring a version that is too old. No version is ever compared:
 * this only explains a failure to link, so whatever works is left alone.
 *
 * <p>Classes are named in full, so that a tool that relocates them rewrites these names too.
 */
public enum Library {
  JACKSON(
      "Jackson 2.18.0",
      "com.fasterxml.jackson.",
      "com.fasterxml.jackson.core.JsonFactory",
      "com.fasterxml.jackson.databind.ObjectMapper",
      "com.fasterxml.jackson.annotation.JsonInclude",
      "com.fasterxml.jackson.datatype.jsr310.JavaTimeModule",
      "com.fasterxml.jackson.datatype.jdk8.Jdk8Module"),
  PCOLLECTIONS("PCollections 4.0.2", "org.pcollections.", "org.pcollections.PMap"),
  JDBI("Jdbi 3.45.4", "org.jdbi.", "org.jdbi.v3.core.Jdbi"),
  HIKARI("HikariCP 5.1.0", "com.zaxxer.hikari.", "com.zaxxer.hikari.HikariConfig"),
  POSTGRESQL("the PostgreSQL driver 42.3.8", "org.postgresql.", "org.postgresql.Driver"),
  CURATOR(
      "Curator 5.7.1",
      "org.apache.curator.",
      "org.apache.curator.RetryPolicy",
      "org.apache.curator.framework.CuratorFramework",
      "org.apache.curator.framework.recipes.leader.LeaderLatch"),
  ZOOKEEPER(
      "ZooKeeper 3.8.0",
      "org.apache.zookeeper.",
      "org.apache.zookeeper.ZooKeeper",
      "org.apache.zookeeper.data.Stat"),
  JETTY(
      "Jetty 12.0.36",
      "org.eclipse.jetty.",
      "org.eclipse.jetty.server.Server",
      "org.eclipse.jetty.http.HttpField",
      "org.eclipse.jetty.io.EndPoint",
      "org.eclipse.jetty.util.Jetty",
      "org.eclipse.jetty.ee10.servlet.ServletHolder");

  private final String floor;
  private final String packages;
  private final List<String> classOfEachJar;
  private final List<String> prefixes;

  Library(String floor, String packages, String... classOfEachJar) {
    this.floor = floor;
    this.packages = packages;
    this.classOfEachJar = List.of(classOfEachJar);
    // The package of each jar may have been relocated on its own.
    this.prefixes =
        Stream.concat(Stream.of(packages), Stream.of(classOfEachJar))
            .map(name -> name.substring(0, name.lastIndexOf('.') + 1))
            .toList();
  }

  /** Whether the class of this name is the library's, also where that has been relocated. */
  public boolean has(String className) {
    return prefixes.stream().anyMatch(className::startsWith);
  }

  /** The name and the oldest tested version, as {@code docs/packaging.md} has them. */
  public String floor() {
    return floor;
  }

  /**
   * Explains a failure that can only be this library's. The result is an error, because an
   * exception in the initializer of a constant would be wrapped in an error without a message.
   *
   * @param user a class whose loader has found the library
   */
  public LinkageError unfit(Throwable failure, Class<?> user) {
    return new UnfitError(need(user), failure);
  }

  /** Explains a failure that points to one of the suspects, and returns any other as it is. */
  public static LinkageError explain(LinkageError failure, Class<?> user, Library... suspects) {
    if (failure instanceof UnfitError) {
      return failure;
    }
    String needs =
        Stream.of(suspects)
            .filter(it -> Causes.of(failure).anyMatch(it::mayHaveCaused))
            .map(it -> it.need(user))
            .collect(joining("; and "));
    return needs.isEmpty() ? failure : new UnfitError(needs, failure);
  }

  private boolean mayHaveCaused(Throwable failure) {
    // After a class has failed to initialize, only the text of the first failure is left.
    String text = failure.toString().replace('/', '.');
    // Java 17 does not say which class lacks a field, so no suspect can be ruled out.
    return failure instanceof LinkageError
        && (text.contains(packages) || text.matches(".*NoSuchFieldError: \\w+( \\[.*)?"));
  }

  private String need(Class<?> user) {
    return floor
        + (classOfEachJar.size() > 1
            ? " or newer, with all its jars of one release,"
            : " or newer,")
        + " and found "
        + classOfEachJar.stream().map(name -> jarOf(name, user)).distinct().collect(joining(", "));
  }

  /** Does not load the class, which could fail again. */
  private static String jarOf(String className, Class<?> user) {
    String file = className.replace('.', '/') + ".class";
    ClassLoader loader = user.getClassLoader();
    URL url = loader == null ? ClassLoader.getSystemResource(file) : loader.getResource(file);
    if (url == null) {
      return "no jar with " + className;
    }
    String path = url.getPath();
    int end = path.lastIndexOf("!/");
    return end < 0 ? path : path.substring(path.lastIndexOf('/', end) + 1, end);
  }

  private static final class UnfitError extends LinkageError {
    UnfitError(String needs, Throwable failure) {
      super(
          "Registrar needs "
              + needs
              + "; set the version in your build, or see docs/packaging.md ["
              + failure.toString().lines().findFirst().orElse("")
              + "]",
          failure);
    }
  }
}
