package io.registrar.architecture;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.name;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;

import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;

/** Only {@code io.registrar.record} uses its subpackages, and they do not depend on it. */
@AnalyzeClasses(
    packages = "io.registrar",
    importOptions = {ImportOption.DoNotIncludeTests.class, ArchitectureTest.NoTestJars.class})
class RecordRoomsTest {
  private static final String JSON = "io.registrar.record.internal.json";
  private static final String TREE = "io.registrar.record.internal.tree";

  @ArchTest
  static final ArchRule theTreeKnowsKeysAlone =
      classes()
          .that()
          .resideInAPackage(TREE)
          .should()
          .onlyDependOnClassesThat()
          .resideInAnyPackage(
              TREE, "io.registrar.spi", "java..", "org.jspecify..", "org.pcollections");

  @ArchTest
  static final ArchRule theJsonMachineryKnowsNoRecords =
      classes()
          .that()
          .resideInAPackage(JSON)
          .should()
          .onlyDependOnClassesThat(
              resideInAnyPackage(
                      JSON, "com.fasterxml.jackson..", "java..", "org.jspecify..", "org.slf4j")
                  .or(name("io.registrar.internal.base.library.Library"))
                  .or(name("io.registrar.internal.base.message.Causes"))
                  .or(name("io.registrar.internal.base.library.LibraryClasses"))
                  .or(name("io.registrar.internal.records.failure.LossyReadException")));

  @ArchTest
  static final ArchRule onlyRecordsUseThem =
      classes()
          .that()
          .resideInAnyPackage(JSON, TREE)
          .should()
          .onlyHaveDependentClassesThat()
          .resideInAnyPackage(JSON, TREE, "io.registrar.record");
}
