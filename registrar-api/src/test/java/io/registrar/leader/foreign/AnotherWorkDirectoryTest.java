package io.registrar.leader.foreign;

import static io.registrar.leader.foreign.LifeCycle.LONG;
import static io.registrar.leader.foreign.LifeCycle.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.RegistryEdit;
import io.registrar.Witness;
import io.registrar.internal.base.disk.Directories;
import io.registrar.internal.elector.view.ElectorView;
import io.registrar.leader.AfterLostLead;
import io.registrar.leader.ElectorBuilder;
import io.registrar.leader.LeaderElector;
import io.registrar.memory.SharedMemory;
import io.registrar.spi.Capability;
import io.registrar.spi.Storage;
import io.registrar.spi.UnavailableException;
import io.registrar.testing.ForwardingStorage;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A master on a remote storage keeps only its witness in the work directory. */
class AnotherWorkDirectoryTest {
  private final SharedMemory memory = new SharedMemory();
  private final AtomicInteger openings = new AtomicInteger();
  private volatile boolean reachable = true;
  private volatile Optional<Path> replaced = Optional.empty();
  @TempDir private Path root;
  private Path work;
  private Path witness;

  @BeforeEach
  void makeDirectory() throws Exception {
    work = Files.createDirectory(root.resolve("work"));
    witness = work.resolve(Witness.FILE_NAME);
  }

  @Test
  void aLeaderSparesTheForeignWitnessAndLeadsAgainInPlaceOfEnding() throws Exception {
    try (LeaderElector elector = master().start()) {
      elector.awaitLead(LONG);
      until("the term", () -> ElectorView.of(elector).terms().begun() > 0);
      mountAnother();
      Files.writeString(witness, "foreign");

      memory.depose();
      until("the next term", () -> ElectorView.of(elector).terms().begun() > 1);

      elector.awaitLead(LONG).applyAndWait(RegistryEdit::fencingToken).result();
      assertThat(elector.health().explanation()).contains("another directory is now at " + work);
    }
    assertThat(witness).hasContent("foreign");
    assertThat(work.toFile().list()).containsExactly(Witness.FILE_NAME);
  }

  @Test
  void aStorageWhoseFileWasReplacedIsNotLedAgainUntilItIsBack() throws Exception {
    try (LeaderElector elector = master().start()) {
      elector.awaitLead(LONG);
      until("the term", () -> ElectorView.of(elector).terms().begun() > 0);
      replaced = Optional.of(Files.createFile(root.resolve("own.db")));

      memory.depose();
      until("standby", () -> elector.registrar().isEmpty());
      until("the reason", () -> elector.health().explanation().contains("own.db was replaced"));
      assertThat(elector.ended()).isNotDone();

      replaced = Optional.empty();
      until("the next term", () -> ElectorView.of(elector).terms().begun() > 1);
      assertThat(openings).hasValue(1);
    }
  }

  @Test
  @Tag("slow")
  void aStandbyWhoseDirectoryIsMadeAnewMendsItself() throws Exception {
    try (LeaderElector leader =
        LeaderElector.on("own", Files.createDirectory(root.resolve("first")), this::open).start()) {
      leader.awaitLead(LONG);
      try (LeaderElector standby = master().start()) {
        until("a witness", () -> Files.exists(witness) && standby.health().isInOrder());
        Directories.delete(Files.move(work, root.resolve("deleted")));
        until("the loss", () -> !standby.health().isInOrder());

        Files.createDirectory(work);

        until("a new witness", () -> Files.exists(witness) && standby.health().isInOrder());
      }
    }
  }

  @Test
  void aVolumeThatArrivesBeforeTheStorageOpensIsTheMastersOwn() throws Exception {
    reachable = false;
    try (LeaderElector elector = master().afterLostLead(AfterLostLead.STANDBY).start()) {
      until("a failed opening", () -> elector.health().explanation().contains("not yet"));
      mountAnother();
      int failed = openings.get();
      until("an opening on the volume", () -> openings.get() > failed + 1);
      reachable = true;

      elector.awaitLead(LONG);

      assertThat(witness).exists();
    }
  }

  private void mountAnother() throws Exception {
    Files.move(work, root.resolve("hidden"));
    Files.createDirectory(work);
  }

  private ElectorBuilder master() {
    return LeaderElector.on("own", work, this::open).afterLostLead(AfterLostLead.EXIT);
  }

  private Storage open() throws UnavailableException {
    openings.incrementAndGet();
    if (!reachable) {
      throw new UnavailableException("not yet");
    }
    return new ForwardingStorage(memory.open()) {
      @Override
      public Set<Capability> capabilities() {
        Set<Capability> all = EnumSet.of(Capability.DURABLE);
        all.addAll(super.capabilities());
        return all;
      }

      @Override
      public Optional<Path> deletedFile() {
        return replaced;
      }
    };
  }
}
