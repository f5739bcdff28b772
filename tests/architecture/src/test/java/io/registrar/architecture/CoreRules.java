package io.registrar.architecture;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackages;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.nameMatching;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.lang.ArchRule;
import java.util.List;

/** What a package of the core must not use, although the order of {@link Floors} would let it. */
final class CoreRules {
  private static final String INTERNAL = "io.registrar.internal.";
  private static final String JSON = INTERNAL + "records.json";
  private static final String TREE = INTERNAL + "records.tree";
  private static final String MESOS =
      "io[.]registrar[.]record[.](Agent|AgentInfo|AgentState|Drain|Framework|Machine|MachineId"
          + "|Maintenance\\w+|Quota|Reservation|ResourceProvider|Roles|Unavailability|Weight)([$].*)?";

  private static final List<ArchRule> RULES =
      List.of(
          usesOnly(INTERNAL + "base.disk").because("files on a disk know nothing of registries"),
          usesOnly(TREE, "io.registrar.spi").because("the tree knows keys alone"),
          usesOnly(
                  JSON,
                  INTERNAL + "base.library",
                  INTERNAL + "base.message",
                  INTERNAL + "records.failure")
              .because("JSON knows no records"),
          classes()
              .that()
              .resideInAnyPackage(JSON, TREE)
              .should()
              .onlyHaveDependentClassesThat()
              .resideInAnyPackage(JSON, TREE, "io.registrar.record"),
          noClasses()
              .that()
              .resideInAPackage(INTERNAL + "registrar.commit")
              .should()
              .dependOnClassesThat()
              .resideInAPackage(INTERNAL + "registrar.time")
              .because("the commit path can be read without the clocks of expiry"),
          classes()
              .that()
              .resideInAnyPackage("..elector.loop", "..elector.candidacy", "..elector.health")
              .and()
              .doNotHaveSimpleName("PendingRepair")
              .should()
              .onlyHaveDependentClassesThat()
              .resideInAnyPackage(INTERNAL + "elector..", "io.registrar.leader")
              .because("other modules see an elector through the package view"),
          noClasses()
              .that(
                  resideInAnyPackage(
                      "io.registrar", "io.registrar.leader", "io.registrar.record", INTERNAL + "."))
              .and()
              .haveNameNotMatching(MESOS + "|.*[.]MesosKinds")
              .should()
              .dependOnClassesThat(nameMatching(MESOS))
              .because("the core knows Mesos through MesosKinds alone"));

  private CoreRules() {}

  static void check(JavaClasses classes) {
    RULES.forEach(rule -> rule.check(classes));
  }

  /** Of our own packages, the first uses only itself and the others. */
  private static ArchRule usesOnly(String... packages) {
    return noClasses()
        .that()
        .resideInAPackage(packages[0])
        .should()
        .dependOnClassesThat(
            resideInAPackage("io.registrar..").and(resideOutsideOfPackages(packages)));
  }
}
