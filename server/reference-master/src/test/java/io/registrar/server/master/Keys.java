package io.registrar.server.master;

import io.registrar.internal.tools.login.DrawnSecret;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** A credentials file, and the headers that those it names log in with. */
final class Keys {
  private final Path file;
  private final Map<String, String> lines = new LinkedHashMap<>();
  private final Map<String, String> secrets = new LinkedHashMap<>();

  Keys(Path file) {
    this.file = file;
  }

  /** One of each role, named after it, each with a drawn secret. */
  static Keys ofEachRole(Path file) throws IOException {
    Keys keys = new Keys(file);
    for (String role : new String[] {"agent", "reader", "operator", "administrator"}) {
      keys.add(role, role);
    }
    return keys;
  }

  Keys add(String name, String role, String... more) throws IOException {
    String secret = DrawnSecret.draw();
    secrets.put(name, secret);
    lines.put(
        name,
        String.join(" ", name, role, DrawnSecret.kept(secret)) + " " + String.join(" ", more));
    return write();
  }

  /** Sets the line for this name verbatim, and rewrites the credentials file. */
  Keys line(String name, String line) throws IOException {
    lines.put(name, line);
    return write();
  }

  private Keys write() throws IOException {
    Files.write(file, lines.values());
    return this;
  }

  String flag() {
    return "--credentials=" + file;
  }

  /** The Authorization header value for this name; empty if it has no generated secret. */
  Optional<String> header(String name) {
    return Optional.ofNullable(secrets.get(name)).map(secret -> "Bearer " + secret);
  }

  String secret(String name) {
    return Optional.ofNullable(secrets.get(name)).orElseThrow();
  }

  @Override
  public String toString() {
    return lines.keySet().stream().collect(Collectors.joining(", "));
  }
}
