package io.registrar.spring.internal.forward;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import jakarta.servlet.ServletException;
import jakarta.servlet.ServletInputStream;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletRequestWrapper;
import jakarta.servlet.http.Part;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.Charset;
import java.util.Collection;
import java.util.Collections;
import java.util.Enumeration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.http.MediaType;
import org.springframework.util.StringUtils;

/**
 * A request as a standby's filters see it. All reads of its body must go through the {@link
 * KeptBody}, so it parses fields and parts itself: the server's parser would bypass the wrapper.
 */
final class StandbyRequest extends HttpServletRequestWrapper {
  private final KeptBody body;
  private final Set<MediaType> formats;
  private @Nullable BufferedReader reader;
  private @Nullable FormBody form;
  private boolean staysHere;

  /**
   * @param formats the types of body that the server parses when it is asked for a parameter
   */
  StandbyRequest(HttpServletRequest request, KeptBody body, Set<MediaType> formats) {
    super(request);
    this.body = body;
    this.formats = formats;
  }

  /**
   * Whether this wrapper has parsed the form. If so, the request must not reach a controller,
   * because the server has not applied its limits.
   */
  boolean wasParsedHere() {
    return form != null;
  }

  /** Wraps an error dispatch with the parsed form, so the server does not parse the body again. */
  StandbyRequest again(HttpServletRequest forErrorPage) {
    var again = new StandbyRequest(forErrorPage, body, formats);
    again.form = form;
    again.staysHere = true;
    return again;
  }

  /** Stops buffering, and lets the server parse a body that is still unread, as on a leader. */
  void stayHere() {
    staysHere = true;
    body.release();
  }

  @Override
  public ServletInputStream getInputStream() throws IOException {
    body.claim();
    return body;
  }

  @Override
  public BufferedReader getReader() throws IOException {
    if (reader == null) {
      String encoding = Objects.toString(getCharacterEncoding(), ISO_8859_1.name());
      reader = new BufferedReader(new InputStreamReader(getInputStream(), encoding));
    }
    return reader;
  }

  @Override
  public Map<String, String[]> getParameterMap() {
    if (isLeftToServer()) {
      return super.getParameterMap();
    }
    byte[] query = Objects.toString(getQueryString(), "").getBytes(UTF_8);
    Map<String, String[]> all = new LinkedHashMap<>();
    for (FormBody one : List.of(FormBody.ofEncoded(ByteBuffer.wrap(query), UTF_8), form())) {
      one.fields()
          .forEach(
              (name, values) ->
                  all.merge(
                      name, values.toArray(String[]::new), StringUtils::concatenateStringArrays));
    }
    return Collections.unmodifiableMap(all);
  }

  @Override
  public String @Nullable [] getParameterValues(String name) {
    return getParameterMap().get(name);
  }

  @Override
  public @Nullable String getParameter(String name) {
    String[] values = getParameterValues(name);
    return values == null || values.length == 0 ? null : values[0];
  }

  @Override
  public Enumeration<String> getParameterNames() {
    return Collections.enumeration(getParameterMap().keySet());
  }

  @Override
  public Collection<Part> getParts() throws IOException, ServletException {
    boolean multipart = is(MediaType.MULTIPART_FORM_DATA);
    return isLeftToServer() || !multipart ? super.getParts() : form().parts();
  }

  @Override
  public @Nullable Part getPart(String name) throws IOException, ServletException {
    return getParts().stream().filter(part -> part.getName().equals(name)).findFirst().orElse(null);
  }

  private boolean isLeftToServer() {
    return (staysHere && form == null) || formats.stream().noneMatch(this::is);
  }

  /** Empty if a filter has taken the stream, or if Spring's {@code FormContentFilter} will. */
  private FormBody form() {
    boolean due = is(MediaType.MULTIPART_FORM_DATA) || getMethod().equals("POST");
    if (form == null && due && !body.isClaimed()) {
      try {
        form = parse();
      } catch (IOException e) {
        form = FormBody.EMPTY;
        throw new UncheckedIOException(e);
      }
    }
    if (form != null && !staysHere && body.loss().isPresent()) {
      // Without its field, a filter would give a wrong answer.
      throw new IllegalStateException(body.loss().get().detail());
    }
    return Objects.requireNonNullElse(form, FormBody.EMPTY);
  }

  private FormBody parse() throws IOException {
    boolean multipart = is(MediaType.MULTIPART_FORM_DATA);
    Charset charset = FormBody.charsetNamed(getCharacterEncoding());
    return body.whole()
        .map(
            bytes ->
                multipart
                    ? FormBody.ofParts(BodyPart.split(bytes, getContentType()), charset)
                    : FormBody.ofEncoded(bytes, charset))
        .orElse(FormBody.EMPTY);
  }

  private boolean is(MediaType format) {
    String type = Objects.toString(getContentType(), "").stripLeading();
    return StringUtils.startsWithIgnoreCase(type, format.toString());
  }
}
