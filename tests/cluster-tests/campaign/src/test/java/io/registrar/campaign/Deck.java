package io.registrar.campaign;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;

/**
 * Draws every card before any comes again. A campaign has few rounds, and independent draws would
 * leave some out.
 */
final class Deck<T> {
  private final List<T> cards;
  private final Random random;
  private final List<T> left = new ArrayList<>();

  Deck(List<T> cards, Random random) {
    this.cards = cards;
    this.random = random;
  }

  /** Has the first card of the list come first. */
  Deck<T> withFirstOnTop() {
    if (!cards.isEmpty()) {
      left.addAll(cards.subList(1, cards.size()));
      Collections.shuffle(left, random);
      left.add(cards.get(0));
    }
    return this;
  }

  T draw() {
    if (left.isEmpty()) {
      left.addAll(cards);
      Collections.shuffle(left, random);
    }
    return left.remove(left.size() - 1);
  }
}
