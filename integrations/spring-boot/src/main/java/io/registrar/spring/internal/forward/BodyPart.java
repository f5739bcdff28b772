package io.registrar.spring.internal.forward;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import jakarta.servlet.http.Part;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.http.ContentDisposition;
import org.springframework.util.LinkedCaseInsensitiveMap;

/** One part of a {@code multipart/form-data} body, as a view of the kept bytes. */
final class BodyPart implements Part {
  private static final Logger LOG = LoggerFactory.getLogger(BodyPart.class);
  private static final Pattern BOUNDARY =
      Pattern.compile("(?i)[;,]\\s*boundary\\s*=\\s*(?:\"([^\"\r]+)\"|([^;,\\s]+))");
  private static final byte[] EMPTY_LINE = "\r\n\r\n".getBytes(ISO_8859_1);
  private static final int LONGEST_HEAD = 8192;
  private static final int MOST_HEADERS = 16;

  private final Map<String, List<String>> headers = new LinkedCaseInsensitiveMap<>(Locale.ROOT);
  private final ContentDisposition disposition;
  private final ByteBuffer content;

  private BodyPart(String head, ByteBuffer content) {
    head.lines()
        .limit(MOST_HEADERS)
        .map(line -> line.split(":", 2))
        .filter(pair -> pair.length == 2)
        .forEach(
            pair ->
                headers
                    .computeIfAbsent(pair[0].strip(), name -> new ArrayList<>())
                    .add(pair[1].strip()));
    this.disposition =
        ContentDisposition.parse(Objects.toString(getHeader("Content-Disposition"), "form-data"));
    this.content = content;
  }

  /** The parts that are whole and have a name. */
  static List<BodyPart> split(ByteBuffer body, String contentType) {
    Matcher given = BOUNDARY.matcher(contentType);
    List<BodyPart> parts = new ArrayList<>();
    if (!given.find()) {
      return parts;
    }
    String dashed = "--" + Objects.toString(given.group(1), given.group(2));
    byte[] delimiter = ("\r\n" + dashed).getBytes(ISO_8859_1);
    boolean preamble = !matches(body, 0, dashed.getBytes(ISO_8859_1));
    int at = preamble ? find(body, delimiter, 0, body.limit()) : -2;
    for (int count = 0; count < FormBody.MOST_FIELDS; count++) {
      int start = at + delimiter.length;
      if (start + 2 > body.limit() || body.get(start) == '-') { // "--" ends the last delimiter
        break;
      }
      at = find(body, delimiter, start, body.limit());
      if (at < body.limit()) {
        between(body, start, at).ifPresent(parts::add);
      }
    }
    return parts;
  }

  private static Optional<BodyPart> between(ByteBuffer body, int start, int end) {
    int limit = Math.min(end + 2, start + LONGEST_HEAD); // the delimiter may end the empty line
    int gap = find(body, EMPTY_LINE, start, limit);
    if (gap == limit) {
      return Optional.empty();
    }
    int from = Math.min(gap + EMPTY_LINE.length, end);
    String head = new String(body.array(), start, gap - start, UTF_8);
    try {
      return Optional.of(new BodyPart(head, body.slice(from, end - from)))
          .filter(part -> part.disposition.getName() != null);
    } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
      LOG.debug("the part at byte {} of a form is malformed", start, e);
      return Optional.empty();
    }
  }

  /** Returns {@code end} if it is not there. */
  private static int find(ByteBuffer body, byte[] wanted, int start, int end) {
    for (int at = start; at <= end - wanted.length; at++) {
      if (body.get(at) == wanted[0] && matches(body, at, wanted)) {
        return at;
      }
    }
    return end;
  }

  private static boolean matches(ByteBuffer body, int at, byte[] wanted) {
    int end = at + wanted.length;
    return end <= body.limit() && Arrays.equals(body.array(), at, end, wanted, 0, wanted.length);
  }

  String text(Charset charset) {
    return new String(content.array(), content.arrayOffset(), content.limit(), charset);
  }

  @Override
  public InputStream getInputStream() {
    return new ByteArrayInputStream(content.array(), content.arrayOffset(), content.limit());
  }

  @Override
  public String getName() {
    return Objects.requireNonNull(disposition.getName());
  }

  @Override
  public @Nullable String getSubmittedFileName() {
    return disposition.getFilename();
  }

  @Override
  public @Nullable String getContentType() {
    return getHeader("Content-Type");
  }

  @Override
  public long getSize() {
    return content.limit();
  }

  @Override
  public void write(String file) throws IOException {
    Path directory = Path.of(System.getProperty("java.io.tmpdir"));
    Files.copy(getInputStream(), directory.resolve(file), StandardCopyOption.REPLACE_EXISTING);
  }

  @Override
  public void delete() {} // it has no file

  @Override
  public @Nullable String getHeader(String name) {
    return getHeaders(name).stream().findFirst().orElse(null);
  }

  @Override
  public Collection<String> getHeaders(String name) {
    return List.copyOf(headers.getOrDefault(name, List.of()));
  }

  @Override
  public Collection<String> getHeaderNames() {
    return List.copyOf(headers.keySet());
  }
}
