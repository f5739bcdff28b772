package io.registrar.cluster.life;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.Operation;
import io.registrar.Outcome;
import io.registrar.cli.CommandRun;
import io.registrar.spi.RecordKey;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Changes single records: as the program does, and as an operator does. */
record Repairs(World world) {
  void write() throws Exception {
    Model next = world.model.copy();
    List<Item> items = Stream.generate(world::newItem).limit(4).toList();
    Optional<Item> removed =
        next.records.isEmpty() ? Optional.empty() : Optional.of(world.any(next.records.values()));
    removed.ifPresent(it -> next.records.remove(it.key()));
    items.forEach(it -> next.records.put(it.key(), it));
    world.tell("remove " + removed + " and write " + items);
    Optional<Outcome<Boolean>> outcome =
        apply(
            edit -> {
              if (removed.isPresent()) {
                edit.remove(removed.get().form().type(), removed.get().id());
              }
              for (Item item : items) {
                item.form().put(edit, item);
              }
              return true;
            });
    if (world.commits(next, outcome.isPresent())) {
      assertThat(outcome).containsInstanceOf(Outcome.Applied.class);
    }
  }

  void put() throws Exception {
    Item item = world.newItem();
    Model next = world.model.copy();
    next.repair(item, world.clock.instant());
    Path file = Files.write(world.newFile("value"), item.bytes());
    expectDone(next, "put", item.key(), file.toString());
  }

  void setAside() throws Exception {
    if (!world.model.records.isEmpty()) {
      RecordKey key = world.any(world.model.records.keySet());
      Model next = world.model.copy();
      next.setAside(key);
      expectDone(next, world.oneIn(3) ? "delete" : "set-aside", key);
    }
  }

  void takeBack() throws Exception {
    if (world.model.aside.isEmpty()) {
      return;
    }
    Model.Kept drawn = anyKept();
    // The digest names a spare copy only if the same value does not also wait to be taken back.
    Model.Kept kept =
        world.model.aside.getOrDefault(new Model.Kept(drawn.item(), 0, false).key(), drawn);
    RecordKey key = kept.item().key();
    String which = "--digest=" + kept.item().digest();
    Optional<Item> present = Optional.ofNullable(world.model.records.get(key));
    Optional<Item> today = today(kept).filter(it -> it.key().equals(key));
    world.tell("of " + kept);
    if (present.isPresent() && (present.equals(today) || present.get().equals(kept.item()))) {
      expectDone(world.model, "take-back", key, which);
    } else if (today.isPresent()) {
      expectDone(takenBack(kept, today.get()), "take-back", key, which);
      world.reached(isConverted(kept) ? Reached.TAKE_BACK_CONVERTED : Reached.TAKE_BACK_AS_IT_WAS);
      if (kept.spare()) {
        world.reached(Reached.TAKE_BACK_OF_A_SPARE_COPY);
      }
    } else {
      CommandRun run = world.master().command(arguments("take-back", key, which));
      assertThat(run).matches(CommandRun::gaveUp, "is refused");
      world.reached(Reached.TAKE_BACK_REFUSED);
    }
  }

  void takeBackInAnOperation() throws Exception {
    if (world.model.aside.isEmpty()) {
      return;
    }
    Model.Kept kept = anyKept();
    Form<?> form = world.program.formOf(kept.item().form().family()).orElse(Form.TIP);
    Optional<Item> today =
        today(kept).filter(it -> !kept.spare() && !world.model.records.containsKey(it.key()));
    world.tell("an operation takes back " + kept + " as " + form);
    Optional<Outcome<Boolean>> outcome =
        apply(
            edit -> {
              edit.takeBack(form.type(), kept.key().id());
              return true;
            });
    boolean done = outcome.filter(Outcome.Applied.class::isInstance).isPresent();
    if (!world.commits(today.map(it -> takenBack(kept, it)).orElse(world.model), done)) {
      return;
    }
    assertThat(done).as("%s", outcome).isEqualTo(today.isPresent());
    if (done && isConverted(kept)) {
      world.reached(Reached.OPERATION_TAKES_BACK_CONVERTED);
    } else if (!done && !kept.spare()) {
      assertThat(outcome).containsInstanceOf(Outcome.Refused.class);
      world.reached(Reached.OPERATION_CANNOT_TAKE_BACK);
    }
  }

  private Model.Kept anyKept() {
    return world.mostly(world.model.aside.values(), it -> isConverted(it) && today(it).isPresent());
  }

  private boolean isConverted(Model.Kept kept) {
    return world.program.converts(kept.item(), kept.after());
  }

  private Optional<Item> today(Model.Kept kept) {
    return world.program.today(kept.item(), kept.after());
  }

  private Model takenBack(Model.Kept kept, Item today) {
    Model next = world.model.copy();
    next.aside.remove(kept.key());
    next.repair(today, world.clock.instant());
    return next;
  }

  private Optional<Outcome<Boolean>> apply(Operation<Boolean> operation) {
    world.mayKill(12, 1);
    return world.master().apply(operation);
  }

  private void expectDone(Model next, String verb, RecordKey key, String... more) throws Exception {
    List<String> arguments = arguments(verb, key, more);
    world.mayKill(12, 1);
    CommandRun run = world.master().command(arguments);
    Model before = world.model;
    if (world.commits(next, run.succeeded())) {
      assertThat(run).matches(CommandRun::succeeded, "succeeds");
    }
    if (run.text().contains("nothing was changed")) {
      assertThat(world.model.contents()).as(run.text()).isEqualTo(before.contents());
    }
  }

  private List<String> arguments(String verb, RecordKey key, String... more) {
    List<String> all = new ArrayList<>(List.of(verb, key.kind(), key.id()));
    all.addAll(List.of(more));
    Optional.ofNullable(world.model.records.get(key))
        .ifPresent(it -> all.add("--replaces=" + it.digest()));
    world.tell(String.join(" ", all));
    return all;
  }
}
