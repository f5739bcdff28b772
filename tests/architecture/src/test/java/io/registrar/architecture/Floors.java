package io.registrar.architecture;

import static java.util.stream.Collectors.toSet;

import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** The order of the packages of {@code registrar-api}, the lowest first. */
final class Floors {
  /**
   * Each name lies below {@code io.registrar}, which is itself the dot. A class in the list is a
   * front: it stands apart from its package, above the internal packages that do its work.
   */
  private static final List<String> ORDER =
      Stream.of(
              internal("base", "value message library thread disk"),
              "disk spi",
              internal("base", "option"),
              "spi.support",
              internal("base", "path net backend"),
              "memory",
              internal("records", "failure tree json"),
              "record",
              "watch",
              internal("registrar", "calls"),
              ".",
              internal("registrar", "request watch header edit audit time witness outcome"),
              internal("registrar", "recovery move commit expiry leading"),
              "RegistryHead RegistryImport RegistryReader RegistryMove MovedRegistry",
              "ResultReader RequestKey",
              internal("elector", "definition"),
              "leader",
              internal("elector", "named standing follow crash storage settings term health"),
              internal("elector", "candidacy view loop"),
              "leader.ElectorBuilder",
              "operation failover snapshot testing",
              internal("tools", "flag login inspect meter"),
              "leader.RegistrarFlags micrometer guice")
          .flatMap(names -> Stream.of(names.split(" ")))
          .map(name -> name.equals(".") ? "io.registrar" : "io.registrar." + name)
          .toList();

  private static final String OTHER_MODULES =
      "io[.]registrar[.](jdbc|leveldb|log|zookeeper|admin|cli|tck|server|example|benchmark"
          + "|shedlock|spark|spring)([.].*)?";

  private Floors() {}

  private static String internal(String floor, String packages) {
    return packages.replaceAll("\\w+", "internal." + floor + ".$0");
  }

  static List<String> packages() {
    return ORDER.stream().filter(name -> name.matches("[a-z.]+")).toList();
  }

  static Set<String> packagesOfTheCore(JavaClasses classes) {
    return core(classes).map(JavaClass::getPackageName).collect(toSet());
  }

  static Set<String> referencesAgainstTheOrder(JavaClasses classes) {
    Set<String> found = new TreeSet<>();
    for (JavaClass type : core(classes).toList()) {
      JavaClass from = outermost(type);
      for (Dependency reference : type.getDirectDependenciesFromSelf()) {
        JavaClass to = outermost(reference.getTargetClass().getBaseComponentType());
        if (place(to) > place(from)) {
          found.add(from.getSimpleName() + " -> " + to.getSimpleName());
        }
      }
    }
    return found;
  }

  private static Stream<JavaClass> core(JavaClasses classes) {
    return classes.stream()
        .filter(it -> !it.getSimpleName().equals("package-info"))
        .filter(it -> !it.getPackageName().matches(OTHER_MODULES));
  }

  private static JavaClass outermost(JavaClass type) {
    return type.getEnclosingClass().map(Floors::outermost).orElse(type);
  }

  /** Below all others for a class that is not of the core. */
  private static int place(JavaClass type) {
    return Math.max(ORDER.indexOf(type.getName()), ORDER.indexOf(type.getPackageName()));
  }
}
