package io.registrar.procedure;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.Outcome;
import io.registrar.Principal;
import io.registrar.RecoveryException;
import io.registrar.Registrar;
import io.registrar.RegistrarException;
import io.registrar.RegistrarOptions;
import io.registrar.RegistryLoss;
import io.registrar.RegistryMovedException;
import io.registrar.RegistryReader;
import io.registrar.Witness;
import io.registrar.operation.AdmitAgent;
import io.registrar.record.AgentInfo;
import io.registrar.record.MasterInfo;
import io.registrar.spi.StorageException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A machine with a work directory, the master on it, and what that master must not forget. */
final class Host {
  private static final AgentInfo INFO = new AgentInfo("host", 5051, Map.of(), Map.of());
  private static final Pattern WITNESSED =
      Pattern.compile("\"registry\":\"(.*?)\",\"epoch\":(\\d+),\"version\":(\\d+)");

  private final Path directory;
  private final Path witness;
  private final Ledger ledger;
  private Optional<Leading> leading = Optional.empty();

  /** The agents that it saw when its witness was last sure to be written; none before that. */
  private Optional<Set<String>> knows = Optional.empty();

  /** A leader, and its witness as of its recovery, which is what a sudden death may leave. */
  record Leading(Place place, Registrar registrar, CrashingProcess process, String witness) {}

  Host(Path directory, Ledger ledger) throws IOException {
    this.directory = Files.createDirectories(directory);
    this.witness = directory.resolve(Witness.FILE_NAME);
    this.ledger = ledger;
    Files.deleteIfExists(witness);
  }

  Optional<Leading> leading() {
    return leading;
  }

  Optional<RegistryLoss> witnessed() throws IOException {
    if (!Files.exists(witness)) {
      return Optional.empty();
    }
    Matcher fields = WITNESSED.matcher(Files.readString(witness));
    assertThat(fields.find()).as("the witness is of format 1").isTrue();
    return Optional.of(
        RegistryLoss.parse(fields.group(1) + ":" + fields.group(2) + ":" + fields.group(3)));
  }

  void lead(Place place, CrashingProcess process) throws Exception {
    stop();
    Optional<RegistryLoss> before = witnessed();
    Place.Dump found = place.dump();
    try {
      Registrar registrar = Registrar.recover(process.open(place), options(place));
      leading = Optional.of(new Leading(place, registrar, process, Files.readString(witness)));
    } catch (RecoveryException e) {
      noteMove(e, place);
      throw e;
    }
    served(found, before);
  }

  /** Reads the header alone, or the records too. */
  void standBy(Place place, CrashingProcess process, int choice) throws Exception {
    stop();
    Optional<RegistryLoss> before = witnessed();
    RegistryReader reader = new RegistryReader(process.open(place), options(place));
    try {
      if (choice % 2 == 0) {
        reader.check();
      } else {
        reader.read();
      }
    } catch (RecoveryException e) {
      noteMove(e, place);
      throw e;
    }
    if (place.head().isPresent()) {
      served(place.dump(), before);
    }
  }

  private void served(Place.Dump found, Optional<RegistryLoss> before) {
    if (knows.isPresent()) {
      assertThat(found.head()).as("%s founds a second registry", this).isPresent();
      if (before.filter(ledger::excuses).isEmpty()) {
        assertThat(found.agents().containsAll(knows.get()))
            .as("%s has seen %s, and serves %s", this, knows.get(), found.agents())
            .isTrue();
      }
    }
    if (before.isPresent() && before.get().registry().equals(found.head().get().registry())) {
      assertThat(found.version()).isGreaterThanOrEqualTo(before.get().version());
      assertThat(found.epoch()).isGreaterThanOrEqualTo(before.get().epoch());
    }
    knows = Optional.of(found.agents());
  }

  /** Following a move from a registry that lacks what it has seen takes an accepted loss. */
  private void noteMove(RecoveryException refusal, Place place) throws Exception {
    if (RegistryMovedException.in(refusal).isPresent()
        && (knows.isEmpty() || refusal.getMessage().contains("now points to"))) {
      knows = Optional.of(knows.isEmpty() ? place.dump().agents() : retained(place.dump()));
    }
  }

  private Set<String> retained(Place.Dump source) {
    return source.agents().containsAll(knows.get()) ? knows.get() : source.agents();
  }

  void write(String agent) throws RegistrarException, InterruptedException, StorageException {
    Leading now = leading.orElseThrow();
    assertThat(now.registrar().applyAndWait(new AdmitAgent(agent, INFO), Principal.MASTER))
        .isNotInstanceOf(Outcome.Refused.class);
    ledger.acknowledged(now.place().head().orElseThrow().registry(), agent);
  }

  void stop() throws IOException {
    if (leading.isPresent() && leading.get().process().isDead()) {
      die();
    } else if (leading.isPresent()) {
      Registrar registrar = leading.get().registrar();
      registrar.close();
      knows =
          Optional.of(
              Set.copyOf(
                  registrar
                      .registry()
                      .records()
                      .stored("agent")
                      .map(one -> one.key().id())
                      .toList()));
      leading = Optional.empty();
    }
  }

  void die() throws IOException {
    if (leading.isPresent()) {
      leading.get().registrar().close();
      Files.writeString(witness, leading.get().witness());
      leading = Optional.empty();
    }
  }

  void loseDirectory() throws IOException {
    die();
    Files.deleteIfExists(witness);
    knows = Optional.empty();
  }

  private RegistrarOptions options(Place place) {
    return RegistrarOptions.leading(new MasterInfo(UUID.randomUUID().toString(), "h", "", "1"))
        .witness(Witness.in(directory, place.backend()))
        .trustedClock(Clock.systemUTC())
        .build();
  }

  @Override
  public String toString() {
    return String.valueOf(directory.getFileName());
  }
}
