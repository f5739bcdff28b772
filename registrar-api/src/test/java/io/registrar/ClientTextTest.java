package io.registrar;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.registrar.record.RecordIndex;
import io.registrar.record.RecordType;
import io.registrar.record.Registry;
import io.registrar.spi.MalformedTextException;
import io.registrar.testing.TestRegistrar;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/** Any text at any entrance gives an answer, a refusal, or the exception that means status 400. */
class ClientTextTest {
  record Note(String id, String text) {}

  private static final RecordType<Note> NOTE = RecordType.json("note", Note.class, Note::id);
  private static final RecordIndex<Note> BY_TEXT = RecordIndex.of(NOTE, it -> Set.of(it.text()));
  private static final List<String> PIECES =
      List.of("a", "\0", "\ud83d", "\ude00", "\ud83d\ude00", "\uffff", "\n", "\"", "\\", "/", "%");
  private static final List<Integer> PADDINGS = List.of(0, 0, 0, 255, 510, 600, 1022, 20_000);

  private interface Entrance {
    Object enter(String text) throws Exception;
  }

  private interface Edit {
    void make(RegistryEdit edit, String text) throws Refusal;
  }

  @AutoClose private final TestRegistrar registry = TestRegistrar.of(NOTE);
  private int writes;

  private static List<String> texts() {
    List<String> texts = new ArrayList<>(PIECES);
    texts.add("");
    Random random = new Random(1);
    while (texts.size() < 80) {
      StringBuilder text = new StringBuilder("x".repeat(PADDINGS.get(random.nextInt(8))));
      for (int left = random.nextInt(4); left >= 0; left--) {
        text.append(PIECES.get(random.nextInt(PIECES.size())));
      }
      texts.add(text.toString());
    }
    return texts;
  }

  @TestFactory
  Stream<DynamicTest> anOperationEndsInAnOutcome() {
    Map<String, Entrance> all = new LinkedHashMap<>();
    all.put("put id", editing((edit, text) -> edit.put(NOTE, new Note(text, ""))));
    all.put("put value", editing((edit, text) -> edit.put(NOTE, new Note("n", text))));
    all.put("get", editing((edit, text) -> edit.get(NOTE, text)));
    all.put(
        "after", editing((edit, text) -> assertThat(edit.after(NOTE, text)).doesNotContainNull()));
    all.put(
        "prefix",
        editing(
            (edit, text) ->
                assertThat(edit.withPrefix(NOTE, text))
                    .containsExactlyElementsOf(
                        edit.all(NOTE).filter(it -> it.id().startsWith(text)).toList())));
    all.put("index", editing((edit, text) -> edit.lookUp(BY_TEXT, text)));
    all.put("remove", editing((edit, text) -> edit.remove(NOTE, text)));
    all.put("take back", editing((edit, text) -> edit.takeBack(NOTE, text)));
    all.put("audit action", editing((edit, text) -> edit.audit(text, NOTE, "n", "")));
    all.put("audit id", editing((edit, text) -> edit.audit("set", NOTE, text, "")));
    all.put("audit detail", editing((edit, text) -> edit.audit("set", NOTE, "n", text)));
    all.put("decision id", editing((edit, text) -> edit.decision("set", NOTE, text, "")));
    all.put("decision detail", editing((edit, text) -> edit.decision("set", NOTE, "n", text)));
    all.put("scope", text -> keyed(RequestKey.of(text, "k", ""), "ok"));
    all.put("fingerprint", text -> keyed(RequestKey.of("", "k" + writes++, text), "ok"));
    all.put("result", text -> keyed(RequestKey.of("", "k" + writes++, ""), text));
    all.put("result's map", text -> keyed(RequestKey.of("", "k" + writes++, ""), Map.of(text, 1)));
    return crossed(all, List.of());
  }

  @TestFactory
  Stream<DynamicTest> anythingElseAnswersOrBlamesTheText() {
    Map<String, Entrance> all = new LinkedHashMap<>();
    all.put("get", text -> view().get(NOTE, text));
    all.put("records' get", text -> view().records().get(NOTE, text));
    all.put("bytes", text -> view().records().bytes(NOTE.key(text)));
    all.put("after", text -> view().after(NOTE, text).toList());
    all.put("prefix", text -> view().withPrefix(NOTE, text).toList());
    all.put("index", text -> view().lookUp(BY_TEXT, text));
    all.put("key", text -> keyed(RequestKey.of("", text, ""), "ok"));
    Operation<String> audited = changing((edit, text) -> edit.audit("set", NOTE, "n", ""), "");
    all.put("principal", text -> registry.registrar().applyAndWait(audited, new Principal(text)));
    return crossed(all, List.of(MalformedTextException.class));
  }

  @Test
  void anEntryThatTheHistoryCannotHoldRefusesItsOperation() {
    var refused = registry.refuse(changing((edit, it) -> edit.audit("set", NOTE, "n", it), "\0"));
    assertThat(refused.cause()).isEqualTo(Refusal.Cause.INVALID);
    assertThat(refused.reason()).contains("history", "detail", "U+0000");
    assertThat(view().count(NOTE)).isZero();
  }

  private Stream<DynamicTest> crossed(Map<String, Entrance> all, List<Class<?>> allowed) {
    texts().forEach(text -> registry.perform(changing(ClientTextTest::putBoth, text)));
    return all.entrySet().stream()
        .map(it -> DynamicTest.dynamicTest(it.getKey(), () -> cross(it.getValue(), allowed)));
  }

  private static void putBoth(RegistryEdit edit, String text) throws Refusal {
    edit.put(NOTE, new Note(text, text));
  }

  private static void cross(Entrance entrance, List<Class<?>> allowed) {
    for (String text : texts()) {
      Throwable thrown = catchThrowable(() -> entrance.enter(text));
      if (thrown != null) {
        assertThat(allowed).as("%s", thrown).contains(thrown.getClass());
      }
    }
  }

  private Registry view() {
    return registry.registry();
  }

  private Outcome<Object> keyed(RequestKey key, Object result) {
    return registry.perform(key.once(Object.class, edit -> result));
  }

  private Entrance editing(Edit step) {
    return text -> registry.perform(changing(step, text));
  }

  /** The history is written only with a change. */
  private Operation<String> changing(Edit step, String text) {
    return edit -> {
      edit.put(NOTE, new Note("changed", Integer.toString(writes++)));
      step.make(edit, text);
      return "done";
    };
  }
}
