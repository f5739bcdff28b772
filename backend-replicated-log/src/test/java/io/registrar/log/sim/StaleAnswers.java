package io.registrar.log.sim;

import io.registrar.log.internal.consensus.message.Message;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Answers that are kept back until whoever waits for them has asked the same process again: then
 * they come right behind the new question, and before its own answer.
 */
final class StaleAnswers {
  private record Question(int from, int to, Class<? extends Message> kind) {}

  private record Kept(long questions, Runnable arrival) {}

  private final Map<Question, List<Kept>> kept = new HashMap<>();

  /** Keeps an answer until so many questions of its kind have been put to its sender. */
  void keep(int from, int to, SimPacket answer, long questions, Runnable arrival) {
    kept.computeIfAbsent(new Question(to, from, answer.question()), unused -> new ArrayList<>())
        .add(new Kept(questions, arrival));
  }

  /** Lets go of what has waited for this question, if it is one. */
  void sent(int from, int to, SimPacket packet) {
    if (kept.isEmpty()) {
      return;
    }
    Question question = new Question(from, to, packet.kind());
    List<Kept> waiting = kept.remove(question);
    if (waiting == null) {
      return;
    }
    List<Kept> rest = new ArrayList<>();
    for (Kept answer : waiting) {
      if (answer.questions() > 1) {
        rest.add(new Kept(answer.questions() - 1, answer.arrival()));
      } else {
        answer.arrival().run();
      }
    }
    if (!rest.isEmpty()) {
      kept.put(question, rest);
    }
  }
}
