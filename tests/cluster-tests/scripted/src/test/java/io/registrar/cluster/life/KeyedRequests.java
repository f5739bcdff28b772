package io.registrar.cluster.life;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.Operation;
import io.registrar.Outcome;
import io.registrar.RequestKey;
import java.lang.reflect.Array;
import java.util.List;
import java.util.Optional;

/** Sends requests with keys, and repeats them to whichever program leads later. */
record KeyedRequests(World world) {
  /** What a request answers with. */
  enum Result {
    RECORD_BY_TYPE,
    RECORD_BY_CLASS,
    HOLDER_OF_A_RECORD,
    /** Its class is the same in every program. */
    SUMMARY
  }

  record Summary(String id, long worth) {}

  void send() throws Exception {
    String key = world.newName("key");
    Item item = world.newItem();
    Model.Receipt receipt =
        new Model.Receipt(
            world.any(List.of(Result.values())),
            item,
            world.model.had.size(),
            world.clock.instant());
    Model next = world.model.copy();
    next.records.put(item.key(), item);
    next.receipts.put(key, receipt);
    world.tell("request " + key + ": " + receipt);
    world.mayKill(8, 1);
    var outcome = world.master().apply(request(key, receipt.result(), item.form(), item));
    if (world.commits(next, outcome.isPresent())) {
      assertThat(outcome.orElseThrow().result()).isEqualTo(expected(receipt.result(), item));
    }
  }

  void repeat() throws Exception {
    if (world.model.receipts.isEmpty()) {
      return;
    }
    var drawn = world.mostly(world.model.receipts.entrySet(), it -> isMigrated(it.getValue()));
    Model.Receipt receipt = drawn.getValue();
    Optional<Form<?>> form = world.program.formOf(receipt.item().form().family());
    if (form.isEmpty()) {
      return; // This program has no such request.
    }
    world.tell("repeat " + drawn);
    // If it ran again, it would write a record that the model lacks.
    Item again = world.newItem().in(form.get());
    Outcome<Object> outcome =
        world
            .master()
            .apply(request(drawn.getKey(), receipt.result(), form.get(), again))
            .orElseThrow();
    Optional<Item> today =
        !isMigrated(receipt)
            ? Optional.of(receipt.item())
            : receipt.result() == Result.HOLDER_OF_A_RECORD
                ? Optional.empty()
                : world.program.today(receipt.item(), receipt.after());
    if (today.isPresent()) {
      assertThat(outcome).isInstanceOf(Outcome.Unchanged.class);
      assertThat(outcome.result()).isEqualTo(expected(receipt.result(), today.get()));
      world.reached(isMigrated(receipt) ? Reached.REPEAT_CONVERTED : Reached.REPEAT_AS_IT_WAS);
    } else {
      assertThat(outcome)
          .matches(it -> it instanceof Outcome.Refused<?> no && no.keyWasUsed(), "key was used");
      world.reached(Reached.REPEAT_REFUSED);
    }
  }

  private boolean isMigrated(Model.Receipt receipt) {
    return receipt.result() != Result.SUMMARY
        && world.program.converts(receipt.item(), receipt.after());
  }

  private static Object expected(Result result, Item item) {
    return result == Result.SUMMARY ? new Summary(item.id(), item.worth()) : item;
  }

  /** Its answer is what the program takes the result for. */
  private static <V extends Form.Value> Operation<Object> request(
      String name, Result result, Form<V> form, Item item) {
    RequestKey key = RequestKey.of("client", name, name).keptFor(Item.RETENTION);
    Operation<V> put = edit -> form.put(edit, item);
    return switch (result) {
      case RECORD_BY_TYPE -> edit -> form.item(key.once(form.type(), put).perform(edit));
      case RECORD_BY_CLASS -> edit -> form.item(key.once(form.valueClass(), put).perform(edit));
      case HOLDER_OF_A_RECORD ->
          edit -> form.item(inArray(key, form.valueClass().arrayType(), put).perform(edit));
      case SUMMARY ->
          edit ->
              key.once(Summary.class, it -> new Summary(put.perform(it).id(), item.worth()))
                  .perform(edit);
    };
  }

  /** An array is a holder that every form has. */
  private static <A> Operation<Object> inArray(RequestKey key, Class<A> array, Operation<?> put) {
    Operation<A> holding =
        edit -> {
          Object holder = Array.newInstance(array.getComponentType(), 1);
          Array.set(holder, 0, put.perform(edit));
          return array.cast(holder);
        };
    return edit -> Array.get(key.once(array, holding).perform(edit), 0);
  }
}
