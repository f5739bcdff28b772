package io.registrar.campaign;

import io.registrar.campaign.check.Answer;
import io.registrar.campaign.check.Call;
import io.registrar.campaign.check.History;
import io.registrar.campaign.check.Write;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Random;
import java.util.Set;

/**
 * Chooses the writes under a key that are sent again: all of unknown outcome until that is known,
 * and half of the others, at once or after a time that may hold a failover.
 */
final class Repeats {
  private static final int LATE_MICROS = 20_000_000;

  private final History history;
  private final Random random;
  private final Queue<Due> queue = new PriorityQueue<>(Comparator.comparing(Due::at));
  private final Set<Long> inDoubt = new HashSet<>();
  private int seen;

  private record Due(Write write, long at) {}

  Repeats(History history, Random random) {
    this.history = history;
    this.random = random;
  }

  /** At most so many of those that are due. Each comes again only after another answer. */
  List<Write> take(int most) {
    List<Call> ended = history.callsAfter(seen);
    seen += ended.size();
    ended.stream().filter(call -> call.write().hasKey()).forEach(this::consider);
    List<Write> due = new ArrayList<>();
    long now = history.now();
    while (due.size() < most && !queue.isEmpty() && queue.peek().at() <= now) {
      due.add(queue.remove().write());
    }
    return due;
  }

  private void consider(Call call) {
    long number = call.write().number();
    if (call.answer() instanceof Answer.Unknown) {
      inDoubt.add(number);
    } else if (!(call.answer() instanceof Answer.Failed)) {
      inDoubt.remove(number);
    }
    if (inDoubt.contains(number)) {
      queue.add(new Due(call.write(), 0));
    } else if (random.nextBoolean()) {
      long wait = random.nextBoolean() ? 0 : random.nextInt(LATE_MICROS);
      queue.add(new Due(call.write(), history.now() + wait));
    }
  }
}
