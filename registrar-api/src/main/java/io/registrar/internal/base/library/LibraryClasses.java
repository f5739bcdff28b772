package io.registrar.internal.base.library;

import java.net.URL;
import java.security.CodeSource;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Tells a library's class from the application's own. A class is a library's if it comes from a
 * jar, and its package belongs to another organisation than the application.
 */
public final class LibraryClasses {
  /** These count also where an application shares their organisation, or has unpacked them. */
  private static final List<String> WELL_KNOWN =
      List.of(
          "com.google.common.",
          "kotlin.",
          "scala.",
          "org.apache.catalina.",
          "org.apache.commons.",
          "org.apache.tomcat.",
          "org.eclipse.jetty.",
          "org.springframework.");

  /** A reversed domain such as {@code com.example}, or else the first name. */
  private static final Pattern ORGANISATION = Pattern.compile("([^.]{2,3}\\.)?[^.]*");

  private static final Pattern JAR = Pattern.compile("(?i).*\\.jar(!?/)?");

  private LibraryClasses() {}

  public static boolean isWellKnown(Class<?> type) {
    return WELL_KNOWN.stream().anyMatch(type.getName()::startsWith);
  }

  /**
   * Whether the type is a library's, and not the application's own.
   *
   * @param application the {@link #organisation} of a class of the application
   */
  public static boolean has(Class<?> type, String application) {
    return isFromJar(type) && !organisation(type).equals(application);
  }

  private static boolean isFromJar(Class<?> type) {
    CodeSource source = type.getProtectionDomain().getCodeSource();
    URL location = source == null ? null : source.getLocation();
    return location != null
        && (location.getProtocol().equals("jrt") || JAR.matcher(location.getPath()).matches());
  }

  public static String organisation(Class<?> type) {
    Matcher name = ORGANISATION.matcher(type.getPackageName());
    return name.lookingAt() ? name.group() : "";
  }
}
