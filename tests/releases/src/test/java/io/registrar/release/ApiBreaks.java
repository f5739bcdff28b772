package io.registrar.release;

import static java.util.stream.Collectors.joining;

import japicmp.cmp.JApiCmpArchive;
import japicmp.cmp.JarArchiveComparator;
import japicmp.cmp.JarArchiveComparatorOptions;
import japicmp.model.JApiBehavior;
import japicmp.model.JApiClass;
import japicmp.model.JApiCompatibility;
import japicmp.model.JApiParameter;
import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javassist.Modifier;

/** What japicmp finds to break a program, when it is compiled or when it is linked. */
final class ApiBreaks {
  /** Only the integrations have this library. */
  private static final List<Pattern> ABSENT = List.of(Pattern.compile("net[.]javacrumbs[.].*"));

  private ApiBreaks() {}

  /** Each public type of either build, with its breaks as {@code TYPE[#MEMBER] KIND}. */
  static Map<String, List<String>> between(List<Path> oldJars, List<Path> newJars) {
    List<String> libraries =
        Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
            .filter(entry -> !entry.matches(".*/(target|io/registrar)/.*"))
            .toList();
    var options = new JarArchiveComparatorOptions();
    options.setClassPathMode(JarArchiveComparatorOptions.ClassPathMode.TWO_SEPARATE_CLASSPATHS);
    options.setOldClassPath(withJars(libraries, oldJars));
    options.setNewClassPath(withJars(libraries, newJars));
    options.getIgnoreMissingClasses().setIgnoreMissingClassRegularExpression(ABSENT);
    Map<String, List<String>> breaks = new TreeMap<>();
    for (JApiClass type : new JarArchiveComparator(options).compare(of(oldJars), of(newJars))) {
      String name = type.getFullyQualifiedName().replace('$', '.');
      List<String> all = in(type).distinct().toList();
      // That a class has become an interface says this of each method.
      boolean isNowInterface = all.contains(" CLASS_TYPE_CHANGED");
      breaks.put(
          name,
          all.stream()
              .filter(change -> !(isNowInterface && change.endsWith("_NOW_ABSTRACT")))
              .map(change -> name + change)
              .toList());
    }
    return breaks;
  }

  private static Stream<String> in(JApiClass type) {
    return Stream.of(
            breaks("", type),
            breaks("", type.getSuperclass()),
            type.getInterfaces().stream().flatMap(it -> breaks("", it)),
            type.getFields().stream().flatMap(it -> breaks("#" + it.getName(), it)),
            type.getConstructors().stream()
                .filter(
                    it ->
                        it.getOldConstructor()
                            .filter(old -> Modifier.isPackage(old.getModifiers()))
                            .isEmpty())
                .flatMap(it -> breaks("#new" + parameters(it), it)),
            type.getMethods().stream()
                .flatMap(it -> breaks("#" + it.getName() + parameters(it), it)))
        .flatMap(some -> some);
  }

  private static Stream<String> breaks(String member, JApiCompatibility compared) {
    return compared.getCompatibilityChanges().stream()
        .filter(change -> !change.isBinaryCompatible() || !change.isSourceCompatible())
        .map(change -> member + " " + change.getType());
  }

  private static String parameters(JApiBehavior member) {
    return member.getParameters().stream()
        .map(JApiParameter::getType)
        .map(type -> type.replaceFirst(".*[.$]", ""))
        .collect(joining(",", "(", ")"));
  }

  private static List<String> withJars(List<String> libraries, List<Path> jars) {
    return Stream.concat(jars.stream().map(Path::toString), libraries.stream()).toList();
  }

  private static List<JApiCmpArchive> of(List<Path> jars) {
    return jars.stream().map(jar -> new JApiCmpArchive(jar.toFile(), "")).toList();
  }
}
