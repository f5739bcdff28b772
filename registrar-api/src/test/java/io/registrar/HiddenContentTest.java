package io.registrar;

import static io.registrar.RequestKey.fingerprintOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableMultimap;
import com.google.common.collect.ImmutableSet;
import java.util.AbstractMap;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.pcollections.HashTreePMap;
import org.pcollections.TreePVector;

/** A request whose content would not count is refused, or another could get its fingerprint. */
@SuppressWarnings("serial")
class HiddenContentTest {
  /** As Kotlin compiles a property with a delegate. */
  static final class Delegating {
    final Map<String, String> values = new HashMap<>(Map.of("name", "a"));
    Object name$delegate = values;
  }

  static final class Tagged extends HashMap<String, String> {
    String tag;
    transient int cache = 1;
  }

  static final class Numbered extends ArrayList<String> {
    int number = 1;
  }

  static final class Owned extends AbstractMap<String, String> {
    final long owner = 7;
    final Map<String, String> entries = Map.of("a", "b");

    @Override
    public Set<Entry<String, String>> entrySet() {
      return entries.entrySet();
    }
  }

  @Test
  void aClassOfWhichNoFieldCountsIsRefused() {
    assertRefused(ArrayListMultimap.create(), "none of its fields counts");
    assertRefused(ImmutableMultimap.of("a", "b"), "none of its fields counts");
  }

  @Test
  void aCapturedVariableIsRefused() {
    assertRefused(capturing("a"), "'val$command'");
  }

  private static Object capturing(String command) {
    class Local implements Supplier<String> {
      final int retries = 1;

      @Override
      public String get() {
        return command + retries;
      }
    }
    return new Local();
  }

  @Test
  void aDelegateIsRefusedUnlessItIsAFieldThatCounts() {
    Delegating request = new Delegating();
    assertThat(fingerprintOf(request)).hasSize(64);

    request.name$delegate = Map.of("name", "b");

    assertRefused(request, "'name$delegate'");
  }

  @Test
  void contentBesideTheElementsOfACollectionIsRefused() {
    Tagged tagged = new Tagged();
    assertThat(fingerprintOf(tagged)).isEqualTo(fingerprintOf(Map.of()));

    tagged.tag = "a";

    assertRefused(tagged, "'tag'");
    assertRefused(new Numbered(), "'number'");
    assertRefused(new Owned(), "'owner'");
  }

  @Test
  void otherLibrariesCollectionsCountByTheirElements() {
    assertThat(List.of(ImmutableMap.of("a", "b"), HashTreePMap.singleton("a", "b")))
        .map(RequestKey::fingerprintOf)
        .containsOnly(fingerprintOf(Map.of("a", "b")));
    assertThat(List.of(ImmutableList.of("a"), TreePVector.singleton("a")))
        .map(RequestKey::fingerprintOf)
        .containsOnly(fingerprintOf(List.of("a")));
    assertThat(fingerprintOf(ArrayListMultimap.create(ImmutableMultimap.of("k", "a")).asMap()))
        .isEqualTo(fingerprintOf(Map.of("k", List.of("a"))));
    assertThat(fingerprintOf(ImmutableSet.of("a"))).isEqualTo(fingerprintOf(Set.of("a")));
  }

  private static void assertRefused(Object request, String naming) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> fingerprintOf(List.of(request)))
        .withMessageContainingAll(request.getClass().getName(), naming);
  }
}
