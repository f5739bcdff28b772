package io.registrar.campaign;

import io.registrar.campaign.cluster.Engine;
import io.registrar.campaign.cluster.Master;
import io.registrar.fixture.junit.ThisRun;
import io.registrar.tck.fault.FileDamage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The fault campaign on each storage; this module's README describes it and its properties. */
@Tag("long")
class FaultCampaignTest {
  private static final String MUTANT = System.getProperty("campaign.mutant", "");

  static List<Engine> engines() throws IOException {
    // MySQL is not installed everywhere, so it runs only when it is named.
    boolean named = System.getProperty("campaign.storages") != null;
    if (!named && !MUTANT.isEmpty()) {
      return List.of(Mutant.named(MUTANT).engine());
    }
    return chosen("campaign.storages", Engine.class).stream()
        .filter(it -> named || it != Engine.MYSQL)
        .toList();
  }

  @ParameterizedTest
  @MethodSource("engines")
  void nothingIsLostAndSomebodyLeads(Engine engine) throws Exception {
    Plan plan =
        new Plan(
            engine,
            ThisRun.seed(new Random().nextInt(1_000_000_000)),
            Duration.ofSeconds(Long.getLong("campaign.seconds", 60)),
            chosen("campaign.rounds", Round.class, Round.CYCLE),
            chosen("campaign.trials", Trial.class),
            chosen("campaign.faults", Fault.class),
            chosen("campaign.acts", Operator.Act.class),
            Integer.getInteger("campaign.pace", 1),
            Integer.getInteger("campaign.renewals", 5));
    Path home = Files.createTempDirectory("registrar-campaign-").toRealPath();
    // A server may run as another user.
    Files.setPosixFilePermissions(home, PosixFilePermissions.fromString("rwxr-xr-x"));
    if (!MUTANT.isEmpty()) {
      Mutant mutant = Mutant.named(MUTANT);
      mutant.compileInto(home.resolve(Master.MUTANT_CLASSES));
      System.out.println("The masters run the mutant " + mutant.name() + ", so this should fail");
    }
    System.out.println(
        engine + ", seed " + plan.seed() + ": follow " + home.resolve("schedule.log"));
    try (Campaign campaign = new Campaign(plan, home)) {
      System.out.println(engine + ", seed " + plan.seed() + ": " + campaign.run());
    }
    if (!Boolean.getBoolean("campaign.keep")) {
      FileDamage.deleteTree(home);
    }
  }

  private static <E extends Enum<E>> List<E> chosen(String property, Class<E> type) {
    return chosen(property, type, List.of(type.getEnumConstants()));
  }

  private static <E extends Enum<E>> List<E> chosen(String property, Class<E> type, List<E> usual) {
    String names = System.getProperty(property, "");
    return names.isEmpty()
        ? usual
        : Stream.of(names.split(","))
            .map(it -> Enum.valueOf(type, it.toUpperCase(Locale.ROOT)))
            .toList();
  }
}
