package io.registrar.spring.internal.forward;

import static java.nio.charset.StandardCharsets.UTF_8;

import jakarta.servlet.http.Part;
import java.net.URLDecoder;
import java.nio.ByteBuffer;
import java.nio.charset.Charset;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.util.LinkedMultiValueMap;
import org.springframework.util.MultiValueMap;

/**
 * A parsed form, in which a standby's filters can find a CSRF token or credentials. Malformed
 * fields are skipped; the leader's server validates the original body.
 */
record FormBody(Map<String, List<String>> fields, List<Part> parts) {
  static final FormBody EMPTY = new FormBody(Map.of(), List.of());

  /** Matches the servers' own limit. An empty field takes two bytes to send, but far more heap. */
  static final int MOST_FIELDS = 10_000;

  private static final Logger LOG = LoggerFactory.getLogger(FormBody.class);

  static FormBody ofEncoded(ByteBuffer body, Charset charset) {
    MultiValueMap<String, String> fields = new LinkedMultiValueMap<>();
    int start = 0;
    for (int count = 0; count < MOST_FIELDS && start < body.limit(); count++) {
      int end = find(body, '&', start, body.limit());
      int equals = find(body, '=', start, end);
      try {
        if (equals > start) {
          String value = decode(body, Math.min(equals + 1, end), end, charset);
          fields.add(decode(body, start, equals, charset), value);
        }
      } catch (IllegalArgumentException e) { // not logged whole, since it may quote a password
        LOG.debug("the field at byte {} of a form is malformed", start);
      }
      start = end + 1;
    }
    return new FormBody(fields, List.of());
  }

  static FormBody ofParts(List<BodyPart> parts, Charset charset) {
    MultiValueMap<String, String> fields = new LinkedMultiValueMap<>();
    for (BodyPart part : parts) {
      if (part.getSubmittedFileName() == null) {
        fields.add(part.getName(), part.text(charset));
      }
    }
    return new FormBody(fields, List.copyOf(parts));
  }

  static Charset charsetNamed(@Nullable String name) {
    try {
      return name == null ? UTF_8 : Charset.forName(name);
    } catch (IllegalArgumentException e) {
      LOG.debug("a form names an unknown character set", e);
      return UTF_8;
    }
  }

  private static int find(ByteBuffer body, char wanted, int start, int end) {
    int at = start;
    while (at < end && body.get(at) != wanted) {
      at++;
    }
    return at;
  }

  private static String decode(ByteBuffer body, int start, int end, Charset charset) {
    return URLDecoder.decode(new String(body.array(), start, end - start, charset), charset);
  }
}
