package io.registrar.spring.comparison;

import io.registrar.spring.comparison.Dimension.Protocol;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * What came of sending a request to one instance.
 *
 * @param calls what the leader's controller saw, each time that it was called
 */
record Observation(
    Message message, int port, Reply reply, List<Map<String, String>> calls, int callsOnStandby) {
  /** Each fact under its name, less what differs between any two requests. */
  Map<String, String> facts() {
    Map<String, String> facts = new TreeMap<>();
    facts.put("calls", calls.size() + " on the leader, " + callsOnStandby + " on the standby");
    calls.forEach(call -> call.forEach((name, value) -> facts.put("seen " + name, value)));
    facts.put("status", String.valueOf(reply.status()));
    reply.headers().keySet().forEach(name -> facts.put("answer " + name, reply.header(name)));
    facts.remove("answer date");
    facts.computeIfPresent("answer location", (name, location) -> resolved(location));
    facts.computeIfPresent(
        "answer set-cookie", (name, cookies) -> cookies.replaceAll("SESSION=[^;]+", "SESSION=new"));
    facts.put(
        "answer", reply.text().replaceAll("\"timestamp\":\"[^\"]*\"|<div id='created'>[^<]*", ""));
    if (message.protocol()
        == Protocol.HTTP_1_0_WITHOUT_HOST) { // the request means whom it is sent to
      facts.replaceAll((name, value) -> value.replace(":" + port, ":PORT"));
    }
    facts.computeIfPresent("answer", (name, text) -> Bytes.abridged(text));
    return facts;
  }

  private String resolved(String location) {
    String host =
        message.protocol() == Protocol.HTTP_1_0_WITHOUT_HOST ? "127.0.0.1:" + port : message.host();
    String url = calls.isEmpty() ? "http://" + host + message.target() : calls.get(0).get("url");
    URI whole = URI.create(url).resolve(location);
    // With the path decoded, because Tomcat spells the escapes anew when it resolves one itself.
    return "%s://%s%s?%s"
        .formatted(
            whole.getScheme(),
            whole.getAuthority(),
            whole.getPath(),
            Objects.toString(whole.getRawQuery(), ""));
  }
}
