package io.registrar.spring.applications;

import java.io.File;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Runs {@link AnyApplication} on the class path in its first argument, in place of the tests'. */
public final class OnClassPath {
  private OnClassPath() {}

  public static void main(String[] arguments) throws Exception {
    List<URL> entries = new ArrayList<>();
    for (String entry : arguments[0].split(File.pathSeparator, -1)) {
      entries.add(Path.of(entry).toUri().toURL());
    }
    var loader =
        new URLClassLoader(entries.toArray(URL[]::new), ClassLoader.getPlatformClassLoader());
    Thread.currentThread().setContextClassLoader(loader);
    int status = 1;
    try {
      loader
          .loadClass(AnyApplication.class.getName())
          .getMethod("main", String[].class)
          .invoke(null, (Object) Arrays.copyOfRange(arguments, 1, arguments.length));
      System.in.readAllBytes(); // until the test's JVM is gone
      status = 0;
    } catch (ReflectiveOperationException e) {
      System.err.println("the application does not start:");
      for (Throwable cause = e; cause != null; cause = cause.getCause()) {
        System.err.println(cause);
      }
    } finally {
      System.exit(status);
    }
  }
}
