package io.registrar.cli.repair;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.registrar.cli.CannotRunException;
import io.registrar.internal.base.message.Causes;
import io.registrar.spi.RecordKey;
import java.io.IOException;
import java.net.http.HttpRequest.BodyPublishers;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The migrations of the leader's program, which alone can convert a backup. */
record LeaderMigrations(RunningRegistry registry) {
  /**
   * @param seals one for its description, and one for each former one
   */
  record Known(String words, Set<String> seals) {}

  /** By their numbers; empty if the leader's release cannot tell. */
  Map<Integer, Known> known() throws CannotRunException, InterruptedException {
    Map<Integer, Known> known = new HashMap<>();
    try {
      for (JsonNode it : ask(registry.lineage().migration(), List.of(), Map.of(), "migrations")) {
        known.put(
            it.path("number").asInt(),
            new Known(it.path("words").asText(), texts(it.path("seals"))));
      }
    } catch (CannotRunException e) {
      if (!lacksTheRoute(e)) {
        throw e;
      }
    }
    return known;
  }

  /** The kinds of a backup that must be converted to learn the selected records. */
  Set<String> sources(int from) throws CannotRunException, InterruptedException {
    try {
      return texts(ask(from, List.of(), Map.of(), "sources"));
    } catch (CannotRunException e) {
      if (lacksTheRoute(e)) {
        throw new CannotRunException(
            "the backup is from before migration "
                + (from + 1)
                + ", and the leader's release cannot convert it; upgrade the masters, or "
                + BackupReader.CONVERT_ELSEWHERE,
            e);
      }
      throw e;
    }
  }

  /**
   * Adds the selected ones among the results, whose kinds and ids may be others. One failure ends
   * it all, because {@code --remove_added} would take that record's results for added ones.
   *
   * @param former sorted; emptied as the results come in, so that both need not fit into the heap
   */
  void convert(int from, Map<RecordKey, byte[]> former, Map<RecordKey, byte[]> results)
      throws CannotRunException, InterruptedException, IOException {
    for (Map.Entry<RecordKey, byte[]> it : former.entrySet()) {
      if (it.getValue().length > PutBackBatches.LARGEST_VALUE) {
        throw new CannotRunException(
            "the backup's record "
                + it.getKey()
                + " is from before migration "
                + (from + 1)
                + ", and too large to be converted through the admin port; "
                + BackupReader.CONVERT_ELSEWHERE,
            null);
      }
    }
    for (List<RecordKey> batch : PutBackBatches.of(List.copyOf(former.keySet()), former)) {
      for (JsonNode result : ask(from, batch, former, "records")) {
        RecordKey key = new RecordKey(result.path("kind").asText(), result.path("id").asText());
        if (registry.selection().includes(key)
            && results.put(key, result.path("base64").binaryValue()) != null) {
          throw new CannotRunException(
              "the migrations after "
                  + from
                  + " give two of the backup's records the key "
                  + key
                  + "; restore the backup elsewhere, delete one of them there, and save it again",
              null);
        }
      }
      batch.forEach(former::remove);
    }
  }

  /** Returns one list of the answer. */
  private JsonNode ask(int from, List<RecordKey> keys, Map<RecordKey, byte[]> values, String list)
      throws CannotRunException, InterruptedException {
    ObjectNode body = JsonNodeFactory.instance.objectNode();
    body.put("from", from).put("to", registry.lineage().migration());
    registry.selection().kinds().forEach(body.putArray("kinds")::add);
    ArrayNode all = body.putArray("records");
    for (RecordKey key : keys) {
      all.addObject().put("kind", key.kind()).put("id", key.id()).put("base64", values.get(key));
    }
    JsonNode answer =
        registry
            .master()
            .ask("POST", "/put-back/convert", BodyPublishers.ofString(body.toString()));
    if (!answer.path(list).isArray()) {
      throw new CannotRunException("the answer is not a master's; check --master", null);
    }
    return answer.path(list);
  }

  private static boolean lacksTheRoute(CannotRunException e) {
    return Causes.message(e).startsWith("no route for ");
  }

  private static Set<String> texts(JsonNode list) {
    Set<String> texts = new HashSet<>();
    list.forEach(it -> texts.add(it.asText()));
    return texts;
  }
}
