package io.registrar.internal.records.tree;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.registrar.fixture.junit.ThisRun;
import io.registrar.spi.RecordKey;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares the tree with a {@link TreeMap}, at sizes that split and empty nodes on every level. */
class EntryTreeTest {
  private static final String[] LETTERS = {"a", "b", "c", "\1", "é", "\ud7ff", "\uffff", "😀"};

  private final Random random = new Random(ThisRun.seed(1));
  private final TreeMap<String, Note> model = new TreeMap<>(RecordKey::compareIds);
  private EntryTree<Note> tree = EntryTree.of(List.of());

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 32, 33, 1024, 1025, 33_000})
  @Tag("slow")
  void randomChangesGiveWhatAMapGivesAndLeaveOldVersionsAlone(int loaded) {
    while (model.size() < loaded) {
      model.computeIfAbsent(randomId(), EntryTreeTest::entry);
    }
    List<Note> shuffled = new ArrayList<>(model.values());
    Collections.shuffle(shuffled, random);
    tree = EntryTree.of(shuffled);
    Map<EntryTree<Note>, List<Note>> versions = new IdentityHashMap<>();
    for (int round = 0; round < 4; round++) {
      versions.put(tree, List.copyOf(model.values()));
      for (int i = 0; i < 2_000; i++) {
        if (random.nextInt(5) > 0) {
          put(randomId());
        } else {
          remove(randomId());
        }
      }
      versions.put(tree, List.copyOf(model.values()));
      // A whole range, so that the next round inserts where nodes have gone.
      model.tailMap(round % 2 == 0 ? "" : randomId()).keySet().stream()
          .limit(1_200)
          .toList()
          .forEach(this::remove);
    }
    assertThat(model.values()).allMatch(entry -> tree.get(entry.key().id()) == entry);
    versions.forEach((old, entries) -> assertThat(old.stream().toList()).isEqualTo(entries));
  }

  @ParameterizedTest
  @ValueSource(ints = {1, -1})
  void aSlidingWindowGrowsAndShrinksToNothing(int direction) {
    for (int i = 0; i < 6_000; i++) {
      if (i < 4_000) {
        put(Integer.toString(50_000 + direction * i));
      }
      remove(Integer.toString(50_000 + direction * (i - 2_000)));
    }
    assertThat(tree).isEmpty();
    put("again");
  }

  @ParameterizedTest
  @ValueSource(strings = {"a b b", "b a b"})
  void refusesAnIdThatComesTwice(String ids) {
    List<Note> entries =
        new ArrayList<>(Stream.of(ids.split(" ")).map(EntryTreeTest::entry).toList());
    assertThatThrownBy(() -> EntryTree.of(entries)).hasMessage("the record note/b occurs twice");
  }

  @ParameterizedTest
  @ValueSource(strings = {"agent-", "😀", "a-long-prefix-of-most-"})
  void sortsIdsThatBeginAlike(String prefix) {
    model.computeIfAbsent(prefix.substring(0, 2), EntryTreeTest::entry);
    while (model.size() < 2_000) {
      model.computeIfAbsent(prefix + randomId(), EntryTreeTest::entry);
    }
    List<Note> shuffled = new ArrayList<>(model.values());
    Collections.shuffle(shuffled, random);
    assertThat(EntryTree.of(shuffled).stream().toList()).isEqualTo(List.copyOf(model.values()));
  }

  private void put(String id) {
    Note entry = entry(id);
    assertThat(tree.get(id)).isSameAs(model.put(id, entry));
    tree = tree.with(entry);
    assertSameAround(id);
  }

  private void remove(String id) {
    assertThat(tree.get(id)).isSameAs(model.remove(id));
    tree = tree.without(id);
    assertSameAround(id);
  }

  private void assertSameAround(String id) {
    assertThat(tree.size()).isEqualTo(model.size());
    assertThat(tree.get(id)).isSameAs(model.get(id));
    String from = id.substring(0, id.length() - random.nextInt(2)); // may cut a surrogate pair
    Iterator<Note> expected = model.tailMap(from, false).values().iterator();
    List<Note> page = new ArrayList<>();
    while (page.size() < 3 && expected.hasNext()) {
      page.add(expected.next());
    }
    assertThat(tree.after(from).limit(3).toList()).isEqualTo(page);
  }

  private String randomId() {
    StringBuilder id = new StringBuilder();
    for (int left = random.nextInt(8); left >= 0; left--) {
      id.append(LETTERS[random.nextInt(LETTERS.length)]);
    }
    return id.toString();
  }

  private static Note entry(String id) {
    return new Note(id);
  }

  private static final class Note extends TreeEntry {
    Note(String id) {
      super(new RecordKey("note", id));
    }
  }
}
