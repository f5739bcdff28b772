package io.registrar.admin.internal.http;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;
import org.eclipse.jetty.util.Fields;
import org.eclipse.jetty.util.UrlEncoded;

/**
 * Decodes percent-encoded text exactly once. Invalid UTF-8 is rejected, because substituting a
 * replacement character would produce a different id.
 */
public final class PercentText {
  private static final Pattern NOT_ASCII = Pattern.compile("\\P{ASCII}+");

  private PercentText() {}

  /** A name or value of a query; {@code +} is a space. */
  public static String ofQuery(String raw) {
    // Of Jetty's decoders, only that of whole queries is strict.
    String query = "text=" + raw.replace("&", "%26");
    Fields fields = new Fields(true);
    try {
      UrlEncoded.decodeUtf8To(query, 0, query.length(), fields);
    } catch (IllegalArgumentException e) {
      throw RequestException.malformed(
          "'" + raw + "' is not the percent-encoding of text in UTF-8; write a percent as %25");
    }
    return fields.getValue("text");
  }

  /** A segment of a path; {@code +} is a plus. */
  public static String ofPath(String raw) {
    return ofQuery(raw.replace("+", "%2B"));
  }

  /** Percent-encodes only the non-ASCII characters of a URI, for use in a header. */
  public static String ofHeader(String raw) {
    return NOT_ASCII
        .matcher(raw)
        .replaceAll(it -> URLEncoder.encode(it.group(), StandardCharsets.UTF_8));
  }
}
