package io.registrar.architecture;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;

/** The commit path can be read alone. */
@AnalyzeClasses(
    packages = "io.registrar",
    importOptions = {ImportOption.DoNotIncludeTests.class, ArchitectureTest.NoTestJars.class})
class CommitPathRoomsTest {
  private static final String COMMIT = "io.registrar.internal.commit";
  private static final String LEADING = "io.registrar.internal.leading";

  @ArchTest
  static final ArchRule commitsKnowNeitherExpiryNorItsClocks =
      noClasses()
          .that()
          .resideInAPackage(COMMIT)
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage(
              LEADING, "io.registrar.internal.expiry", "io.registrar.internal.time");
}
