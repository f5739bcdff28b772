package io.registrar.architecture;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.core.domain.JavaCall;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;

/** The JDK's timers end a periodic task that throws, and tell nobody. */
@AnalyzeClasses(
    packages = "io.registrar",
    importOptions = {ImportOption.DoNotIncludeTests.class, ArchitectureTest.NoTestJars.class})
class SchedulersTest {
  private static final String CREATES_ONE =
      "java[.]util[.](Timer[.]<init>|concurrent[.](ScheduledThreadPoolExecutor[.]<init>|Executors[.]new\\w*Scheduled)).*";

  @ArchTest
  static final ArchRule everySchedulerComesFromDaemons =
      noClasses()
          .that()
          .doNotHaveSimpleName("SurvivingScheduler")
          .should()
          .callCodeUnitWhere(
              describe(
                  "a timer of the JDK is created",
                  (JavaCall<?> call) -> call.getTarget().getFullName().matches(CREATES_ONE)));
}
