package io.registrar.release;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Requests to a master, and what its answers look like: the status, and the path of every field.
 */
final class Conversation {
  private static final ObjectMapper JSON = new ObjectMapper();

  private final HttpClient client = HttpClient.newHttpClient();
  private final String master;

  Conversation(String master) {
    this.master = master;
  }

  /**
   * A request, and how it is answered.
   *
   * @param request method, path, and a body if there is one
   * @param answer status and fields
   */
  record Exchange(String request, List<String> answer) {
    List<String> lines() {
      return List.of(request, "  " + String.join(" ", answer));
    }
  }

  /** Reads a file: a line for each request, and an indented one for its answer. */
  static List<Exchange> read(List<String> lines) {
    List<Exchange> exchanges = new ArrayList<>();
    String request = "";
    for (String line : lines) {
      if (line.startsWith("  ")) {
        exchanges.add(new Exchange(request, List.of(line.strip().split(" "))));
      } else {
        request = line;
      }
    }
    return exchanges;
  }

  /** Status and fields of the answer to a request. */
  List<String> ask(String request) throws IOException, InterruptedException {
    String[] parts = request.split(" ", 3);
    HttpRequest asked =
        HttpRequest.newBuilder(URI.create(master + parts[1]))
            .timeout(Duration.ofSeconds(30))
            .method(
                parts[0],
                parts.length > 2 ? BodyPublishers.ofString(parts[2]) : BodyPublishers.noBody())
            .build();
    HttpResponse<Stream<String>> answer = client.send(asked, HttpResponse.BodyHandlers.ofLines());
    List<String> said = new ArrayList<>(List.of("" + answer.statusCode()));
    String type = answer.headers().firstValue("Content-Type").orElse("none");
    try (Stream<String> lines = answer.body()) {
      if (type.startsWith("text/event-stream")) {
        said.addAll(firstEvents(lines));
        return said;
      }
      String body = lines.collect(Collectors.joining("\n"));
      if (type.startsWith("application/json")) {
        Set<String> fields = new TreeSet<>();
        addFields("", JSON.readTree(body), fields);
        said.addAll(fields);
      } else if (parts[1].equals("/metrics")) {
        said.addAll(series(body));
      }
    }
    return said;
  }

  /** The fields, under each event's name, up to the end of the first event that has an id. */
  private static Set<String> firstEvents(Stream<String> stream) throws IOException {
    Set<String> fields = new TreeSet<>();
    String event = "";
    Iterator<String> lines = stream.limit(1000).iterator();
    while (lines.hasNext()) {
      String line = lines.next();
      if (line.startsWith("event: ")) {
        event = line.substring("event: ".length());
      } else if (line.startsWith("data: ")) {
        addFields(event, JSON.readTree(line.substring("data: ".length())), fields);
      } else if (line.startsWith("id: ")) {
        fields.add("id");
      } else if (line.isEmpty() && fields.contains("id")) {
        break;
      }
    }
    return fields;
  }

  private static void addFields(String path, JsonNode node, Set<String> fields) {
    if (node.isArray()) {
      node.forEach(element -> addFields(path + "[]", element, fields));
    } else if (node.isObject()) {
      node.properties()
          .forEach(field -> addFields(path + "." + field.getKey(), field.getValue(), fields));
    }
    if (node.isValueNode() || node.isEmpty()) {
      fields.add(path.replaceFirst("^\\.", "").replace(' ', '_') + ":" + typeOf(node));
    }
  }

  private static String typeOf(JsonNode node) {
    return switch (node.getNodeType()) {
      case STRING -> "text";
      case NUMBER -> "number";
      case BOOLEAN -> "boolean";
      default -> node.isArray() ? "list" : "object";
    };
  }

  /** The names of all time series for Prometheus. */
  private static Set<String> series(String text) {
    Set<String> names = new TreeSet<>();
    text.lines()
        .filter(line -> !line.startsWith("#") && !line.isBlank())
        .forEach(line -> names.add(line.split("[{ ]")[0]));
    return names;
  }
}
