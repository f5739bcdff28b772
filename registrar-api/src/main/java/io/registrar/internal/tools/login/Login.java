package io.registrar.internal.tools.login;

import io.registrar.internal.base.disk.SavedText;
import java.io.IOException;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * A client's credentials, one {@code NAME SECRET} per line. In a name, characters other than
 * letters, digits and {@code .-_*} are percent-encoded. Messages and {@code toString} never reveal
 * a secret.
 */
public final class Login {
  /** The variable in the environment that holds such a line. */
  public static final String VARIABLE = "REGISTRAR_CREDENTIAL";

  private static final Login NONE = new Login(Map.of());

  private final Map<String, String> headers;

  private Login(Map<String, String> headers) {
    this.headers = headers;
  }

  /**
   * Reads credentials from the file if one is given, or else {@value #VARIABLE}.
   *
   * @throws IOException if it cannot be read, or a line is malformed; the message says which
   */
  public static Login read(Optional<Path> file, Map<String, String> environment)
      throws IOException {
    if (file.isPresent()) {
      return parse(SavedText.read(file.get()), file.get().toString());
    }
    String line = environment.get(VARIABLE);
    return line == null ? NONE : parse(line, "the environment's " + VARIABLE);
  }

  private static Login parse(String text, String origin) throws IOException {
    Map<String, String> headers = new LinkedHashMap<>();
    int number = 0;
    for (String line : text.lines().toList()) {
      number++;
      String[] words = line.strip().split("\\s+", 2); // a password may have spaces
      if (words[0].isEmpty() || words[0].startsWith("#")) {
        continue;
      }
      if (words.length != 2) {
        throw new IOException(
            "line "
                + number
                + " of "
                + origin
                + " must be a name and a secret separated by a space");
      }
      try {
        String name = decoded(words[0]);
        headers.put(name, header(name, words[1]));
      } catch (IllegalArgumentException e) {
        throw new IOException(
            "line " + number + " of " + origin + " has a malformed name; write a % as %25", e);
      }
    }
    if (headers.isEmpty()) {
      throw new IOException(origin + " holds no name and secret");
    }
    return new Login(headers);
  }

  /** The name of the first credential. */
  public Optional<String> name() {
    return headers.keySet().stream().findFirst();
  }

  /** The {@code Authorization} header for the first credential. */
  public Optional<String> header() {
    return headers.values().stream().findFirst();
  }

  /** The {@code Authorization} header for this name, falling back to the first credential. */
  public Optional<String> header(String name) {
    return Optional.ofNullable(headers.get(name)).or(this::header);
  }

  /** Percent-encodes a name for a credentials file. */
  public static String encoded(String name) {
    return URLEncoder.encode(name, StandardCharsets.UTF_8).replace("+", "%20");
  }

  /**
   * Decodes a name from a credentials file.
   *
   * @throws IllegalArgumentException if its percent-encoding is broken
   */
  public static String decoded(String name) {
    return URLDecoder.decode(name.replace("+", "%2B"), StandardCharsets.UTF_8);
  }

  /** Basic authentication forbids a colon in the name, so such names use a bearer token. */
  private static String header(String name, String secret) {
    return name.contains(":")
        ? "Bearer " + secret
        : "Basic "
            + Base64.getEncoder()
                .encodeToString((name + ":" + secret).getBytes(StandardCharsets.UTF_8));
  }

  @Override
  public String toString() {
    return "login of " + headers.keySet();
  }
}
