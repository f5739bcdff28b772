package io.registrar.internal.fingerprint;

import java.net.URL;
import java.security.CodeSource;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Tells a library's class from the application's own. A class is a library's if it comes from a
 * jar, and its package belongs to another organisation than the code that asks for a fingerprint.
 */
final class LibraryClasses {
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

  /** A method reference's frame is hidden, and is all that shows who wrote it. */
  private static final StackWalker STACK =
      StackWalker.getInstance(
          Set.of(StackWalker.Option.RETAIN_CLASS_REFERENCE, StackWalker.Option.SHOW_HIDDEN_FRAMES));

  private LibraryClasses() {}

  static boolean isWellKnown(Class<?> type) {
    return WELL_KNOWN.stream().anyMatch(type.getName()::startsWith);
  }

  /** Looks at the calling thread's stack, so ask only where the answer decides. */
  static boolean has(Class<?> type) {
    return isFromJar(type) && !organisation(type).equals(organisation(caller()));
  }

  private static boolean isFromJar(Class<?> type) {
    CodeSource source = type.getProtectionDomain().getCodeSource();
    URL location = source == null ? null : source.getLocation();
    return location != null
        && (location.getProtocol().equals("jrt") || JAR.matcher(location.getPath()).matches());
  }

  private static Class<?> caller() {
    return STACK.walk(
        frames ->
            frames
                .<Class<?>>map(StackWalker.StackFrame::getDeclaringClass)
                .filter(it -> !RequestFields.isJavas(it) && !isFingerprinting(it))
                .findFirst()
                .orElse(LibraryClasses.class));
  }

  private static boolean isFingerprinting(Class<?> type) {
    return type.getPackageName().equals(LibraryClasses.class.getPackageName())
        || type.getName().equals("io.registrar.RequestKey");
  }

  private static String organisation(Class<?> type) {
    Matcher name = ORGANISATION.matcher(type.getPackageName());
    return name.lookingAt() ? name.group() : "";
  }
}
