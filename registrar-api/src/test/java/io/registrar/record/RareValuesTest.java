package io.registrar.record;

import static io.registrar.record.KeptOrderTest.type;
import static io.registrar.record.StoredTimesTest.back;
import static io.registrar.record.StoredTimesTest.readingAs;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonAnyGetter;
import com.fasterxml.jackson.annotation.JsonAnySetter;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableListMultimap;
import com.google.common.collect.Multimap;
import com.google.common.hash.HashCode;
import com.google.common.net.InternetDomainName;
import io.registrar.record.RefusedValuesTest.Strict;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/**
 * Trees, collections and maps that come back as something else, and the advice for refused ones.
 */
class RareValuesTest {
  record Event(JsonNode payload, ObjectNode whole) {}

  record Regions(Set<String> names, Map<String, Integer> sizes) {}

  record Some(Collection<String> held) {}

  record Settings(Properties held) {}

  record Listed(ImmutableList<String> held) {}

  record Grouped(Multimap<String, String> held) {}

  record Hashed(HashCode held) {}

  record Named(InternetDomainName held) {}

  record Paired(Map.Entry<String, String> held) {}

  record Outer(Open held) {}

  static final class Open {
    @JsonAnyGetter @JsonAnySetter final Map<String, Strict> rest = new HashMap<>();
  }

  @Test
  void aMissingNodeComesBackAsANullNode() {
    ObjectNode whole = JsonNodeFactory.instance.objectNode().set("a", MissingNode.getInstance());
    Event read = back(type(Event.class), new Event(whole.path("absent"), whole));
    assertThat(List.of(read.payload, read.whole.get("a"))).containsOnly(NullNode.getInstance());
    assertThat(JsonCodec.of(Event.class).risks()).isEmpty();
  }

  @Test
  void anOwnCodecMayDropAnOrderButNotChangeIt() {
    Map<String, Integer> sizes = new LinkedHashMap<>();
    List.of("b", "a").forEach(name -> sizes.put(name, 1));
    Regions put = new Regions(new LinkedHashSet<>(sizes.keySet()), sizes);
    Regions hashed = new Regions(new HashSet<>(put.names), new HashMap<>(sizes));
    assertThat(back(readingAs(hashed), put).names).containsExactly("a", "b");
    assertThatThrownBy(() -> back(readingAs(new Regions(new TreeSet<>(put.names), sizes)), put))
        .hasMessageContainingAll("'names'", "another order");
    assertThatThrownBy(() -> back(readingAs(new Regions(Set.of("a", "c"), sizes)), put))
        .hasMessageContaining("'names'");
  }

  @Test
  void aSetInACollectionFieldComesBackAsAList() {
    assertThat(back(type(Some.class), new Some(Map.of("a", 1).keySet())).held)
        .isEqualTo(List.of("a"));
  }

  @Test
  void defaultsOfPropertiesAreRefusedUnlessNoReaderMissesThem() {
    Properties defaults = new Properties();
    defaults.setProperty("secret", "3");
    Properties given = new Properties(defaults);
    assertThatThrownBy(() -> back(type(Settings.class), new Settings(given)))
        .hasMessageContainingAll("'held'", "stringPropertyNames()")
        .hasMessageNotContaining("secret");

    Properties flat = new Properties();
    given.stringPropertyNames().forEach(name -> flat.setProperty(name, given.getProperty(name)));
    assertThat(back(type(Settings.class), new Settings(flat)).held).isEqualTo(defaults);
    given.setProperty("secret", "4");
    assertThat(back(type(Settings.class), new Settings(given)).held).isEqualTo(given);
  }

  @Test
  void theAdviceForGuavasClassesNamesItsModule() {
    assertThatThrownBy(() -> back(type(Listed.class), new Listed(ImmutableList.of("a"))))
        .hasMessageContainingAll("'held'", "GuavaModule");
    assertThatThrownBy(() -> back(type(Hashed.class), new Hashed(HashCode.fromInt(1))))
        .hasMessageContainingAll("the field 'held'", "GuavaModule");
    assertThatThrownBy(() -> back(type(Named.class), new Named(InternetDomainName.from("a.test"))))
        .hasMessageContainingAll("the field 'held'", "GuavaModule");
    Grouped grouped = new Grouped(ImmutableListMultimap.of("a", "b"));
    assertThatThrownBy(() -> back(type(Grouped.class), grouped))
        .hasMessageContainingAll("'held'", "GuavaModule");
  }

  @Test
  void aRefusalQuotesNoKeyOfAnAnySetterOrOfAnEntry() {
    Open open = new Open();
    open.rest.put("secret", new Strict(new StringBuilder("a")));
    assertThatThrownBy(() -> back(type(Outer.class), new Outer(open)))
        .hasMessageContaining("the field 'held'")
        .hasMessageNotContaining("secret");
    assertThatThrownBy(() -> back(type(Paired.class), new Paired(Map.entry("secret", "\0"))))
        .hasMessageContaining("the field 'held'")
        .hasMessageNotContaining("secret");
  }
}
