package io.registrar.architecture;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackages;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.simpleName;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noMethods;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.core.importer.Location;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.List;
import java.util.Set;

/** Which package may use which, over all modules; {@code docs/architecture.md} says why. */
@AnalyzeClasses(
    packages = "io.registrar",
    importOptions = {ImportOption.DoNotIncludeTests.class, ArchitectureTest.NoTestJars.class})
class ArchitectureTest {
  static final class NoTestJars implements ImportOption {
    @Override
    public boolean includes(Location location) {
      return !location.contains("-tests.jar");
    }
  }

  private static final String BASE = "io.registrar.internal.base.";
  private static final String[] BACKENDS = {
    "io.registrar.leveldb..",
    "io.registrar.jdbc..",
    "io.registrar.zookeeper..",
    "io.registrar.log.."
  };

  @ArchTest
  static final ArchRule theContractStandsAlone =
      classes()
          .that()
          .resideInAnyPackage("io.registrar.spi", BASE + "value", BASE + "option")
          .should()
          .onlyDependOnClassesThat()
          .resideInAnyPackage(
              "io.registrar.spi", BASE + "value", BASE + "option", "java..", "org.jspecify..");

  /** {@code Mutex} says why, and {@code VirtualThreadsTest} runs the usual calls. */
  @ArchTest
  static final ArchRule whatWaitsInAProgramsCallHasNoMonitor =
      noMethods()
          .that()
          .areDeclaredInClassesThat()
          .haveNameMatching(
              ".*[.](Draft|TwoClocks|CellElection|AdminPort|LogWriter|JdbcStorage"
                  + "|JournalPoller|ServerIdentityGuard|(Log|Jdbc|ZooKeeper|LevelDb)Session)")
          .should()
          .haveModifier(JavaModifier.SYNCHRONIZED);

  @ArchTest
  static void theCoreLooksForNoFurtherInternalInterface(JavaClasses classes) {
    EqualBackends.check(classes);
  }

  /** No answer shows whether a comparison takes as long wherever the first difference is. */
  @ArchTest
  static final ArchRule proofsAreComparedInConstantTime =
      classes()
          .that()
          .haveNameMatching(".*[.]CredentialHash[$](Generated|Password)")
          .should()
          .callMethod(MessageDigest.class, "isEqual", byte[].class, byte[].class);

  @ArchTest
  static final ArchRule secretsAreDrawnFromASecureSource =
      classes()
          .that()
          .haveSimpleName("DrawnSecret")
          .should()
          .callMethod(SecureRandom.class, "nextBytes", byte[].class);

  @ArchTest
  static final ArchRule nobodyKnowsABackend =
      noClasses()
          .that()
          .resideOutsideOfPackages(BACKENDS)
          .and()
          .resideOutsideOfPackages("io.registrar.cli.log", "io.registrar.spring")
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage(BACKENDS)
          .because("a storage is chosen by its name; only the starter also hands SQL a login");

  @ArchTest
  static final ArchRule aBackendUsesTheLowestFloorAlone =
      noClasses()
          .that()
          .resideInAnyPackage(BACKENDS)
          .should()
          .dependOnClassesThat(
              resideInAPackage("io.registrar..")
                  .and(resideOutsideOfPackages(BACKENDS))
                  .and(
                      resideOutsideOfPackages(
                          BASE + ".", "io.registrar.spi..", "io.registrar.disk")));

  @ArchTest
  static final ArchRule theLibraryWorksWithoutGuice =
      noClasses()
          .that()
          .resideOutsideOfPackages(
              "io.registrar.guice", "io.registrar.example..", "io.registrar.server..")
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage("com.google.inject..", "io.registrar.guice..");

  @ArchTest
  static final ArchRule theLibraryWorksWithoutMicrometer =
      noClasses()
          .that()
          .resideOutsideOfPackages(
              "io.registrar.micrometer",
              "io.registrar.internal.tools.meter",
              "io.registrar.admin..",
              "io.registrar.example..",
              "io.registrar.server..",
              "io.registrar.spring")
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage(
              "io.micrometer..", "io.registrar.micrometer", "io.registrar.internal.tools.meter");

  @ArchTest
  static final ArchRule noBackendKnowsAnother =
      slices()
          .matching("io.registrar.(leveldb|jdbc|zookeeper|log)..")
          .should()
          .notDependOnEachOther();

  /** Each class of the core uses only what stands before it in {@link Floors}, or beside it. */
  @ArchTest
  static void theCoreKeepsItsOrder(JavaClasses classes) {
    assertThat(Floors.referencesAgainstTheOrder(classes))
        .containsExactlyInAnyOrder(
            // These two cross floors: a promised signature, and one table of all ends.
            "RecordType -> Operation",
            "Ending -> LeaderEnd",
            // Factories.
            "Registrar -> LeadingRegistrar",
            "LeaderElector -> ElectorBuilder",
            "LeaderListener -> ListenerList",
            "LeaderListener -> PeriodicListener",
            "StorageSource -> NamedStorage",
            // Promised methods that hand their work on.
            "RegistryLoss -> LossAcceptance",
            "Witness -> WitnessFile",
            "RegistrarOptions -> LoggedObserver",
            "StorageOption -> UseOtherOptionException",
            "StorageSettings -> OptionNames",
            // A cut would add a public method to the builder.
            "ElectorOptions -> ElectorBuilder");
  }

  @ArchTest
  static void theOrderLeavesNoPackageOut(JavaClasses classes) {
    assertThat(Floors.packagesOfTheCore(classes))
        .containsExactlyInAnyOrderElementsOf(Floors.packages());
  }

  @ArchTest
  static void theNarrowerRulesOfTheCoreHold(JavaClasses classes) {
    CoreRules.check(classes);
  }

  @ArchTest
  static final ArchRule noCyclesBetweenModules =
      slices()
          .matching("io.registrar.(admin|cli|tck|server|example|benchmark|spring|shedlock|spark)..")
          .should()
          .beFreeOfCycles();

  /** The top package of each backend counts too. */
  @ArchTest
  static void noCyclesInTheOtherBackends(JavaClasses classes) {
    for (String backend : List.of("jdbc", "leveldb", "zookeeper")) {
      slices()
          .matching("io.registrar.(**)")
          .should()
          .beFreeOfCycles()
          .check(classes.that(resideInAPackage("io.registrar." + backend + "..")));
    }
  }

  @ArchTest
  static void theElectorsPackageHasOnlyItsPromisedTypes(JavaClasses classes) {
    assertThat(classes.getPackage("io.registrar.leader").getClasses())
        .filteredOn(it -> it.isTopLevelClass() && !it.getSimpleName().equals("package-info"))
        .isNotEmpty()
        .allMatch(it -> it.getModifiers().contains(JavaModifier.PUBLIC));
  }

  @ArchTest
  static void theFrontNamesInternalClassesOnlyInItsFactories(JavaClasses classes) {
    for (String name : List.of("Registrar", "RegistryEdit", "leader.LeaderElector")) {
      JavaClass front = classes.get("io.registrar." + name);
      assertThat(front.isInterface()).as(name).isTrue();
      assertThat(front.getDirectDependenciesFromSelf())
          .filteredOn(it -> it.getTargetClass().getPackageName().contains(".internal"))
          .allMatch(
              it -> it.getDescription().startsWith("Method <io.registrar.Registrar.recover("));
    }
  }

  @ArchTest
  static void theTopPackageStaysSmall(JavaClasses classes) {
    assertThat(classes.getPackage("io.registrar").getClasses())
        .filteredOn(it -> it.isTopLevelClass() && !it.getModifiers().contains(JavaModifier.PUBLIC))
        .hasSizeLessThanOrEqualTo(5);
  }

  @ArchTest
  static final ArchRule theLibraryKnowsNoKitAndNoProgram =
      noClasses()
          .that()
          .resideOutsideOfPackages(
              "io.registrar.tck..",
              "io.registrar.cli..",
              "io.registrar.example..",
              "io.registrar.server..",
              "io.registrar.benchmark..")
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage(
              "io.registrar.tck..",
              "io.registrar.cli..",
              "io.registrar.example..",
              "io.registrar.server..");

  @ArchTest
  static final ArchRule theLogIsUsedThroughItsPort =
      noClasses()
          .that()
          .resideOutsideOfPackages("io.registrar.log", "io.registrar.log.internal..")
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage(
              "..log.internal.consensus..",
              "..log.internal.runtime..",
              "..log.internal.storage..",
              "..log.internal.transport..");

  @ArchTest
  static final ArchRule theInsideOfTheLogKnowsNoRegistry =
      noClasses()
          .that()
          .resideInAPackage("io.registrar.log.internal..")
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage("io.registrar.log", "io.registrar.log.registry", "io.registrar.spi");

  @ArchTest
  static final ArchRule theLogsStorageAndTransportAreIndependent =
      slices()
          .matching("io.registrar.log.internal.(storage|transport)..")
          .should()
          .notDependOnEachOther();

  @ArchTest
  static final ArchRule noCyclesInTheLog =
      slices().matching("io.registrar.log.(**)").should().beFreeOfCycles();

  @ArchTest
  static final ArchRule noCyclesInTheAdminPort =
      slices().matching("io.registrar.admin.(**)").should().beFreeOfCycles();

  /**
   * They show that the public API is enough for an embedder, and for a backend's author. The
   * exceptions are for the starter, which supplies its listeners late, and turns writes away before
   * the elector does; and for threads that survive a failed task.
   */
  @ArchTest
  static final ArchRule examplesAndIntegrationsUseNoInternalType =
      noClasses()
          .that()
          .resideInAnyPackage(
              "io.registrar.example.flags..",
              "io.registrar.example.scheduler..",
              "io.registrar.example.mvstore..",
              "io.registrar.shedlock..",
              "io.registrar.spark..",
              "io.registrar.spring..")
          .should()
          .dependOnClassesThat(
              resideInAPackage("io.registrar..internal..")
                  .and(not(resideInAnyPackage("io.registrar.spring..", "io.registrar.shedlock..")))
                  .and(
                      not(
                          simpleName("StarterHooks")
                              .or(simpleName("ListenerList"))
                              .or(simpleName("Daemons")))));

  @ArchTest
  static final ArchRule theStartersPartsDoNotKnowItsConfigurations =
      noClasses()
          .that()
          .resideInAPackage("io.registrar.spring.internal..")
          .should()
          .dependOnClassesThat()
          .resideInAPackage("io.registrar.spring")
          .allowEmptyShould(true);

  @ArchTest
  static void everyModuleIsSeen(JavaClasses classes) {
    if (Boolean.getBoolean("registrar.integrations")) {
      assertThat(List.of("shedlock", "spark", "spring"))
          .allMatch(name -> classes.containPackage("io.registrar." + name));
    }
    assertThat(
            List.of(
                "spi",
                "tck",
                "tck.fault",
                "admin",
                "cli",
                "jdbc",
                "leveldb",
                "zookeeper",
                "log",
                "benchmark",
                "server.master",
                "server.fleet",
                "example.scheduler",
                "example.flags",
                "example.mvstore"))
        .allMatch(name -> classes.containPackage("io.registrar." + name));
  }

  /** Class names are unique, except for those of public API. */
  @ArchTest
  static void classNamesAreUnique(JavaClasses classes) {
    assertThat(
            classes.stream()
                .filter(JavaClass::isTopLevelClass)
                .map(JavaClass::getSimpleName)
                .filter(name -> !Set.of("package-info", "Main", "Deadline").contains(name)))
        .doesNotHaveDuplicates();
  }
}
