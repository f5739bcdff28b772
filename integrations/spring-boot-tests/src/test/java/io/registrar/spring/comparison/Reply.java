package io.registrar.spring.comparison;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.apache.hc.core5.http.Header;

/** What a client got. The names of the headers are in lower case. */
record Reply(int status, Map<String, List<String>> headers, String text) {
  static Reply of(int status, List<Header> lines, byte[] body) {
    Map<String, List<String>> headers = new TreeMap<>();
    for (Header line : lines) {
      headers
          .computeIfAbsent(line.getName().toLowerCase(Locale.ROOT), name -> new ArrayList<>())
          .add(line.getValue());
    }
    try {
      boolean packed = body.length > 0 && List.of("gzip").equals(headers.get("content-encoding"));
      return new Reply(
          status, headers, new String(packed ? Bytes.unpacked(body) : body, ISO_8859_1));
    } catch (IOException e) {
      return new Reply(status, headers, "(not gzip) " + new String(body, ISO_8859_1));
    }
  }

  static Reply brokenOff(IOException cause) {
    return new Reply(0, Map.of(), cause.toString());
  }

  String header(String name) {
    return String.join("\n", headers.getOrDefault(name, List.of()));
  }

  boolean saysUnchanged() {
    return header("content-type").startsWith("application/problem+json")
        && text.contains("\"outcome\":\"unchanged\"");
  }
}
