package io.registrar.architecture;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.simpleName;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noMethods;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.domain.JavaPackage;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.core.importer.Location;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.library.dependencies.SliceAssignment;
import com.tngtech.archunit.library.dependencies.SliceIdentifier;
import io.registrar.fixture.checkout.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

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
          .resideInAnyPackage("io.registrar.spi", "io.registrar.spi.internal")
          .should()
          .onlyDependOnClassesThat()
          .resideInAnyPackage(
              "io.registrar.spi", "io.registrar.spi.internal", "java..", "org.jspecify..");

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

  @ArchTest
  static final ArchRule filesOnADiskKnowNothingOfRegistries =
      noClasses()
          .that()
          .resideInAPackage("io.registrar.disk..")
          .should()
          .dependOnClassesThat(
              resideInAPackage("io.registrar..")
                  .and(resideOutsideOfPackage("io.registrar.disk..")));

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
  static final ArchRule recordsKnowNoRegistrar =
      noClasses()
          .that()
          .resideInAPackage("io.registrar.record")
          .should()
          .dependOnClassesThat(
              resideInAnyPackage(
                      "io.registrar", "io.registrar.operation..", "io.registrar.failover..")
                  .and(not(simpleName("Operation")))); // a type may carry one for its expiry

  @ArchTest
  static final ArchRule theRegistrarKnowsNoOperation =
      noClasses()
          .that()
          .resideInAnyPackage("io.registrar", "io.registrar.internal..")
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage("io.registrar.operation..", "io.registrar.failover..");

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
  static final ArchRule aBackendKnowsTheContractAlone =
      noClasses()
          .that()
          .resideInAnyPackage(BACKENDS)
          .or()
          .resideInAPackage("io.registrar.memory")
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage(
              "io.registrar",
              "io.registrar.internal.*..",
              "io.registrar.record..",
              "io.registrar.operation..",
              "io.registrar.failover..",
              "io.registrar.tck..",
              "io.registrar.example..",
              "io.registrar.server..");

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
              "io.registrar.micrometer..",
              "io.registrar.admin..",
              "io.registrar.example..",
              "io.registrar.server..",
              "io.registrar.spring")
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage("io.micrometer..", "io.registrar.micrometer..");

  @ArchTest
  static final ArchRule noBackendKnowsAnother =
      slices()
          .matching("io.registrar.(leveldb|jdbc|zookeeper|log)..")
          .should()
          .notDependOnEachOther();

  @ArchTest
  static final ArchRule noCycles = slices().assignedFrom(new Rooms()).should().beFreeOfCycles();

  /** Makes a slice of each package directly below {@code io.registrar} or its {@code internal}. */
  private static final class Rooms implements SliceAssignment {
    private static final Pattern ROOM = Pattern.compile("io\\.registrar\\.((internal\\.)?\\w+)");

    @Override
    public SliceIdentifier getIdentifierOf(JavaClass type) {
      Matcher room = ROOM.matcher(type.getPackageName());
      boolean isValue = type.getName().startsWith("io.registrar.leader.LeaderEnd"); // in Ending
      return room.lookingAt() && !isValue
          ? SliceIdentifier.of(room.group(1))
          : SliceIdentifier.ignore();
    }

    @Override
    public String getDescription() {
      return "rooms";
    }
  }

  /** Each part of the elector uses only those after it, and no other module uses any. */
  @ArchTest
  static void theElectorsPartsKeepTheirOrder(JavaClasses classes) {
    List<String> parts =
        Stream.of("loop", "candidacy", "state", "term", "storage")
            .map(name -> "io.registrar.leader.internal." + name)
            .toList();
    for (int i = 0; i < parts.size(); i++) {
      String[] users =
          Stream.concat(Stream.of("io.registrar.leader"), parts.stream().limit(i + 1))
              .toArray(String[]::new);
      classes()
          .that()
          .resideInAPackage(parts.get(i))
          .should()
          .onlyHaveDependentClassesThat()
          .resideInAnyPackage(users)
          .check(classes);
    }
  }

  /** The protocol of calls knows the elector only as an embedder does. */
  @ArchTest
  static final ArchRule callsUseNoOtherPartOfTheElector =
      noClasses()
          .that()
          .resideInAPackage("io.registrar.leader.internal.call")
          .should()
          .dependOnClassesThat()
          .haveNameMatching("io\\.registrar\\.leader\\.internal\\.(?!call\\.).*");

  @ArchTest
  static void theInternalPackagesKeepTheOrderOfTheManual(JavaClasses classes) throws IOException {
    String page = Files.readString(Checkout.file("docs/architecture.md"));
    String order = page.replaceFirst("(?s).*after it in this order:([^.]*).*", "$1");
    List<String> parts =
        Pattern.compile("`(\\w+)`")
            .matcher(order)
            .results()
            .map(it -> "io.registrar.internal." + it.group(1))
            .toList();
    assertThat(classes.getPackage("io.registrar.internal").getSubpackages())
        .extracting(JavaPackage::getName)
        .containsExactlyInAnyOrderElementsOf(parts);
    for (int i = 1; i < parts.size(); i++) {
      noClasses()
          .that()
          .resideInAPackage(parts.get(i))
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage(parts.subList(0, i).toArray(String[]::new))
          .check(classes);
    }
  }

  @ArchTest
  static void theElectorsPackageHasOnlyItsPromisedTypes(JavaClasses classes) {
    assertThat(classes.getPackage("io.registrar.leader").getClasses())
        .filteredOn(it -> it.isTopLevelClass() && !it.getSimpleName().equals("package-info"))
        .isNotEmpty()
        .allMatch(it -> it.getModifiers().contains(JavaModifier.PUBLIC));
  }

  /** Internal packages may use the public interfaces, values and exceptions, but nothing above. */
  @ArchTest
  static final ArchRule internalPackagesDoNotUseWhatUsesThem =
      noClasses()
          .that()
          .resideInAPackage("io.registrar.internal..")
          .should()
          .dependOnClassesThat()
          .haveNameMatching("io\\.registrar\\.(leader\\.(?!LeaderEnd).*|Registry(Reader|Move))");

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
