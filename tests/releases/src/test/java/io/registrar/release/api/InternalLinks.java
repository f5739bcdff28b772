package io.registrar.release.api;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.lang.invoke.MethodType;
import java.lang.reflect.Executable;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.regex.Pattern;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;

/**
 * The internal types and members of {@code registrar-api} that other jars link to. A link is a
 * type's name as a class file has it, or that name followed by {@code .NAME:DESCRIPTOR}.
 */
public final class InternalLinks {
  private static final Pattern LINK =
      Pattern.compile("(io/registrar/[\\w/]*internal/[\\w/$]+)([.]\"?[\\w$<>]+\"?:\\S+)?");

  private InternalLinks() {}

  /**
   * Prints the links of some jars. The class path must have their release.
   *
   * @param jars {@code registrar-api}, and then the jars that link to it
   */
  public static void main(String[] jars) throws IOException, ClassNotFoundException {
    List<String> ofTheApi = classesOf(jars[0]);
    Set<String> links = new TreeSet<>();
    for (String jar : List.of(jars).subList(1, jars.length)) {
      LINK.matcher(disassemble(jar))
          .results()
          .filter(link -> ofTheApi.contains(link.group(1)))
          .forEach(link -> links.addAll(List.of(link.group(1), link.group().replace("\"", ""))));
    }
    // A class or a lambda that implements an interface does not name the methods that it relies on.
    for (String link : List.copyOf(links)) {
      if (!link.contains(".") && load(link).isInterface()) {
        Stream.of(load(link).getDeclaredMethods())
            .filter(it -> isVisible(it) && !Modifier.isStatic(it.getModifiers()))
            .forEach(it -> links.add(link + "." + signature(it)));
      }
    }
    links.forEach(System.out::println);
  }

  /** Whether the classes on the class path satisfy a link. */
  static boolean resolves(String link) {
    String[] parts = link.split("[.]");
    try {
      Class<?> type = load(parts[0]);
      return parts.length == 1 || membersOf(type).anyMatch(parts[1]::equals);
    } catch (ClassNotFoundException e) {
      return false;
    }
  }

  private static Stream<String> membersOf(Class<?> type) {
    Stream<String> fields =
        Stream.of(type.getFields()).map(it -> it.getName() + ":" + it.getType().descriptorString());
    Stream<Executable[]> callable =
        Stream.of(type.getDeclaredConstructors(), type.getDeclaredMethods(), type.getMethods());
    return Stream.concat(
        fields,
        callable
            .flatMap(Stream::of)
            .filter(InternalLinks::isVisible)
            .map(InternalLinks::signature));
  }

  private static boolean isVisible(Member member) {
    return (member.getModifiers() & (Modifier.PUBLIC | Modifier.PROTECTED)) != 0;
  }

  private static String signature(Executable called) {
    Class<?> result = called instanceof Method method ? method.getReturnType() : void.class;
    return (called instanceof Method ? called.getName() : "<init>")
        + ":"
        + MethodType.methodType(result, called.getParameterTypes()).descriptorString();
  }

  private static Class<?> load(String name) throws ClassNotFoundException {
    return Class.forName(name.replace('/', '.'), false, InternalLinks.class.getClassLoader());
  }

  private static String disassemble(String jar) throws IOException {
    List<String> arguments = new ArrayList<>(List.of("-v", "-p", "-cp", jar));
    arguments.addAll(classesOf(jar));
    StringWriter text = new StringWriter();
    PrintWriter out = new PrintWriter(text);
    if (ToolProvider.findFirst("javap")
            .orElseThrow()
            .run(out, out, arguments.toArray(String[]::new))
        != 0) {
      throw new IOException("javap cannot read " + jar);
    }
    return text.toString();
  }

  private static List<String> classesOf(String jar) throws IOException {
    try (JarFile file = new JarFile(jar)) {
      return file.stream()
          .map(JarEntry::getName)
          .filter(name -> name.endsWith(".class"))
          .map(name -> name.substring(0, name.length() - ".class".length()))
          .toList();
    }
  }
}
