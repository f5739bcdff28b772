package io.registrar.tck;

import io.registrar.spi.IncompatibleException;
import io.registrar.tck.fault.FileDamage;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import org.junit.jupiter.api.Assertions;

/** Rules 7.1 and 7.2: stored bytes that were changed, lost, rolled back, or are not ours. */
interface DamageRules extends RuleGroup {
  @Rule(
      value = "7.1",
      expects =
          "a changed bit, wherever it is, is told as DamagedException or another of the contract's"
              + " exceptions, or changes no record",
      lookAt =
          "checksums of every file, whether they are checked on every read, and before anything is"
              + " made of what was read: lengths, keys, numbers")
  default void rule_7_1_aChangedByteIsNeverServed() throws Exception {
    LedRegistry led = LedRegistry.written(underTest(), underTest().offeredFiles());
    Random random = new Random(HistoryRules.SEED);
    int changed = 0;
    for (Path file : led.files()) {
      led.restore();
      long size = Files.size(file);
      for (long offset : DamagePlaces.in(file, LedRegistry.A_TEXT, random)) {
        int bit = 1 << random.nextInt(8);
        led.mustDetectOrSurvive(
            () -> FileDamage.flip(file, offset, bit),
            String.format(
                Locale.ROOT,
                "bit %#x of byte %d of %d in %s was changed (repeat with -Dregistrar.tck.seed=%d)",
                bit,
                offset,
                size,
                file.getFileName(),
                HistoryRules.SEED));
        changed++;
      }
    }
    underTest().found("bits changed in files", Integer.toString(changed));
  }

  @Rule(
      value = "7.1",
      expects = "a lost file, or the lost half of one, is detected, or changes no record",
      lookAt = "files that are created anew where they are missing; logs read to their first end")
  default void rule_7_1_aLostFileIsNeverServedAsNothing() throws Exception {
    LedRegistry led = LedRegistry.written(underTest(), underTest().offeredFiles());
    List<Path> files = led.files();
    for (Path file : files) {
      led.mustDetectOrSurvive(
          () -> FileDamage.truncate(file, Files.size(file) / 2), "half of " + file + " was lost");
      led.mustDetectOrSurvive(() -> Files.delete(file), file + " was lost");
    }
    underTest().found("files halved and lost", Integer.toString(files.size()));
  }

  @Rule(
      value = "7.1",
      expects =
          "a whole store set back to an older state is detected, through the witness at least",
      lookAt = "version and epoch as they are read back")
  default void rule_7_1_aStoreSetBackIsDetected() throws Exception {
    LedRegistry led = LedRegistry.written(underTest(), underTest().offeredFiles());
    led.writeMore();
    led.setBack();
    Assertions.assertTrue(led.refuses(), "a store set back to an older state was led");
  }

  @Rule(
      value = "7.2",
      expects = "another format in the registry's place is refused, saying so, and left as it is",
      lookAt = "what open() takes for an empty registry")
  default void rule_7_2_AnotherFormatIsRefused() throws Exception {
    Faults.Disguise disguise =
        underTest().offered(Faults.FOREIGN, "the backend offers no other format");
    disguise.lay(underTest().target());
    for (int i = 0; i < 2; i++) {
      ExpectedFailures.refused(
          IncompatibleException.class,
          "using another format",
          () -> RegistryUnderTest.lead(underTest().open()));
    }
  }
}
