package io.registrar.release;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.fixture.process.Command;
import io.registrar.fixture.process.Program;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Masters of 2.0.0, which writes no identities and no stamps, and of today's take turns leading one
 * registry. Each migrates, sets aside, takes back and answers repeats.
 *
 * <p>{@code -Dregistrar.built.COMMIT=DIRECTORY} names a checkout that is built already.
 */
@Tag("long")
class MigratingInTurnsTest {
  @TempDir private Path built;
  @TempDir private Path home;

  @Test
  void todayNeverMisreadsAndTheReleaseKeepsWorking() throws Exception {
    released(
        0,
        """
        put account a 1 -> Euros[id=a, euros=1]
        put account b 2 -> Euros[id=b, euros=2]
        put account c 3 -> Euros[id=c, euros=3]
        put account d 4 -> Euros[id=d, euros=4]
        put shift s 8 -> Hours[id=s, hours=8]
        set-aside account a -> nothing
        set-aside account b -> nothing
        set-aside shift s -> nothing
        """);
    today(
        0,
        """
        put account a 1 -> Euros[id=a, euros=1]
        take-back account b -> Euros[id=b, euros=2]
        put account e 5 -> Euros[id=e, euros=5]
        put account f 6 -> Euros[id=f, euros=6]
        """);
    released(
        1,
        """
        get account e -> Dimes[id=e, dimes=50]
        put account g 7 -> Dimes[id=g, dimes=70]
        set-aside account b -> nothing
        """);
    today(
        1,
        """
        take-back account a -> refused
        take-back account b -> refused
        put account a 1 -> key was used
        put account e 5 -> Dimes[id=e, dimes=50]
        put account g 7 -> Dimes[id=g, dimes=70]
        put account h 8 -> Dimes[id=h, dimes=80]
        set-aside account c -> nothing
        set-aside account d -> nothing
        set-aside account e -> nothing
        set-aside account f -> nothing
        """);
    released(
        1,
        """
        put account h 8 -> Dimes[id=h, dimes=80]
        take-back account c -> Dimes[id=c, dimes=30]
        edit-back account d -> Dimes[id=d, dimes=40]
        """);
    today(
        2,
        """
        get account c -> Cents[id=c, cents=300]
        take-back account e -> Cents[id=e, cents=500]
        take-back shift s -> Minutes[id=s, minutes=480]
        put account g 7 -> key was used
        put account h 8 -> Cents[id=h, cents=800]
        put account i 9 -> Cents[id=i, cents=900]
        set-aside account g -> nothing
        set-aside account h -> nothing
        """);
    released(
        2,
        """
        get account d -> Cents[id=d, cents=400]
        put account i 9 -> Cents[id=i, cents=900]
        take-back account h -> Cents[id=h, cents=800]
        set-aside account c -> nothing
        """);
    released(
        3,
        """
        get account i -> Mills[id=i, mills=9000]
        put account j 10 -> Mills[id=j, mills=10000]
        set-aside account h -> nothing
        set-aside shift s -> nothing
        """);
    today(
        3,
        """
        get account d -> Mills[id=d, mills=4000]
        take-back account f -> Mills[id=f, mills=6000]
        edit-back account g -> Mills[id=g, mills=7000]
        take-back account c -> refused
        take-back account h -> refused
        take-back shift s -> refused
        put account e 5 -> Mills[id=e, mills=5000]
        put account i 9 -> Mills[id=i, mills=9000]
        put account j 10 -> Mills[id=j, mills=10000]
        """);
  }

  private void today(int migrations, String dialogue) throws Exception {
    assertThat(Bank.lead(home, migrations, Bank.commandsIn(dialogue)))
        .containsExactlyElementsOf(dialogue.lines().toList());
  }

  private void released(int migrations, String dialogue) throws Exception {
    List<String> arguments = new ArrayList<>(List.of(home.toString(), "" + migrations));
    arguments.addAll(Bank.commandsIn(dialogue));
    List<String> command = BuiltRelease.of(Release.V2_0_0, built).command(Bank.class, arguments);
    try (Program bank = new Program("bank", Command.of(command).patience(Duration.ofMinutes(3)))) {
      assertThat(bank.awaitExit()).as("the status of %s", bank).isZero();
      assertThat(bank.after(Bank.ANSWER)).containsExactlyElementsOf(dialogue.lines().toList());
    }
  }
}
