package io.registrar.cluster.life;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.registrar.record.MigrationMark;
import io.registrar.record.Records;
import io.registrar.spi.StorageException;
import io.registrar.spi.UnavailableException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Starts programs: newer and older ones, of this branch and of the other. */
record Deployments(World world) {
  /** Any program, which may well be one that must be refused. */
  void deployAny() throws StorageException {
    List<Change> had = world.model.had;
    List<Change> branch = world.oneIn(4) ? anyBranch() : ownBranch();
    int newest = had.size() + world.any(List.of(-1, 0, 0, 1, 1, 1, 1, 2));
    List<Change> written =
        new ArrayList<>(branch.subList(0, Math.max(0, Math.min(branch.size(), newest))));
    if (!had.isEmpty() && written.size() == had.size() && world.oneIn(5)) {
      written.set(had.size() - 1, written.get(had.size() - 1).amended());
    }
    // Nothing can check a migration that a program has deleted, so only the own branch does that.
    boolean deletes = written.size() > 1 && (had.isEmpty() || isOwn(branch)) && world.oneIn(3);
    int deleted = deletes ? 1 + world.random.nextInt(written.size() - 1) : 0;
    deploy(new Program(written, deleted, hasReworded() ? !world.oneIn(6) : world.oneIn(6)));
  }

  /** The program that the registry has last had, as a supervisor would restart it. */
  void restart() throws StorageException {
    Program matching =
        new Program(ownBranch().subList(0, world.model.had.size()), 0, hasReworded());
    deploy(world.program.misfit(world.model).isEmpty() ? world.program : matching);
  }

  /** Time passes only while nobody leads, so that nothing expires in the middle of a step. */
  void pause() throws StorageException {
    world.tell("ten hours pass");
    world.stop();
    world.clock.advance(Duration.ofHours(10));
    restart();
  }

  private List<Change> anyBranch() {
    return world.oneIn(2) ? Change.BRANCH_A : Change.BRANCH_B;
  }

  private List<Change> ownBranch() {
    if (world.model.had.isEmpty()) {
      return anyBranch();
    }
    return isOwn(Change.BRANCH_A) ? Change.BRANCH_A : Change.BRANCH_B;
  }

  private boolean isOwn(List<Change> branch) {
    return world.model.had.get(0).steps().equals(branch.get(0).steps());
  }

  private boolean hasReworded() {
    return world.model.had.stream()
        .anyMatch(it -> !Change.BRANCH_A.contains(it) && !Change.BRANCH_B.contains(it));
  }

  private void deploy(Program program) throws StorageException {
    Optional<Reached> misfit = program.misfit(world.model);
    world.tell("deploy " + program + misfit.map(it -> ", expecting " + it).orElse(""));
    world.stop();
    if (misfit.isPresent()) {
      long epoch = world.epoch();
      expectRefusal(program);
      if (misfit.get() != Reached.FAILING_MIGRATION_REFUSED) {
        assertThat(world.epoch())
            .as("the epoch, whose rise would depose a leader")
            .isEqualTo(epoch);
      }
      world.reached(misfit.get());
      return;
    }
    boolean converts = program.written().size() > world.model.finished;
    if (converts && world.hasLargePrices && !world.oneIn(3)) {
      world.killAfter(1 + world.random.nextInt(2));
    } else {
      world.mayKill(converts ? 3 : 10, 3);
    }
    Master master = world.start(program);
    if (world.wasKilled()) {
      learnHowFarItCame(program);
      return;
    }
    assertThat(master.leads()).as("it leads: %s", master.explanation()).isTrue();
    count(program);
    world.program = program;
    world.hasJustMoved = false;
    world.model.migrate(program.since(world.model.had.size()));
    world.model.finished = program.written().size();
    if (world.model.expire(world.clock.instant())) {
      world.reached(Reached.EXPIRY);
      // On a busy machine, the takeover leaves that to the background.
      await()
          .pollInSameThread()
          .pollInterval(Duration.ofMillis(2))
          .atMost(World.PATIENCE)
          .untilAsserted(
              () ->
                  assertThat(Model.Contents.of(world.stored())).isEqualTo(world.model.contents()));
    }
  }

  private void expectRefusal(Program program) throws StorageException {
    Model.Contents before = Model.Contents.of(world.stored());
    Master master = world.start(program);
    assertThat(master.leads()).as("it leads").isFalse();
    assertThat(master.explanation()).isNotEmpty();
    assertThatThrownBy(master::read).isInstanceOf(UnavailableException.class);
    world.stop();
    assertThat(Model.Contents.of(world.stored())).isEqualTo(before);
  }

  /** The model cannot know which commit was the last. The next check shows if this is wrong. */
  private void learnHowFarItCame(Program program) throws StorageException {
    Model model = world.model;
    Records stored = world.stored();
    MigrationMark mark = MigrationMark.in(stored);
    model.migrate(program.changes().subList(model.had.size(), mark.begun()));
    model.finished = mark.done();
    if (model.isHalfConverted()) {
      world.reached(Reached.KILL_WITHIN_A_CONVERSION);
      return;
    }
    Instant now = world.clock.instant();
    model.records.values().removeIf(it -> it.isDue(now) && stored.bytes(it.key()).isEmpty());
    if (Model.Contents.of(stored).receipts() < model.receipts.size()) {
      model.receipts.values().removeIf(it -> it.isDue(now));
    }
  }

  private void count(Program program) {
    List<Change> had = world.model.had;
    int pending = program.written().size() - had.size();
    if (pending > 0) {
      world.reached(pending > 1 ? Reached.SEVERAL_MIGRATIONS_AT_ONCE : Reached.MIGRATION);
    }
    if (program.deleted() > 0) {
      world.reached(Reached.DELETED_MIGRATION_ACCEPTED);
    } else if (!had.equals(program.changes().subList(0, had.size()))) {
      world.reached(Reached.REWORDED_MIGRATION_ACCEPTED);
    }
  }
}
