package io.registrar.admin.internal.http;

import io.javalin.http.Context;
import io.registrar.spi.RecordKey;
import java.util.List;

/** Extracts the record id from a request, exactly as the client sent it. */
public final class RecordId {
  private RecordId() {}

  /**
   * The id in a path.
   *
   * @param prefix the path before the id, such as {@code /agents/}
   */
  public static String ofPath(Context ctx, String prefix) {
    // The raw request, because the router decodes leniently, and a path may be normalised.
    String rest = ctx.req().getRequestURI().substring(prefix.length());
    int slash = rest.indexOf('/');
    String id = PercentText.ofPath(slash < 0 ? rest : rest.substring(0, slash));
    if (id.indexOf('/') >= 0 || id.equals(".") || id.equals("..")) {
      throw RequestException.malformed(
          "a path cannot carry the id '"
              + id
              + "' safely; use "
              + prefix.substring(0, prefix.length() - 2)
              + "?id= with the id encoded");
    }
    return wellFormed(id);
  }

  /**
   * The id in {@code ?id=}.
   *
   * @param path the path of the request, such as {@code /agent}
   */
  public static String ofQuery(Context ctx, String path) {
    return wellFormed(
        Query.of(ctx, List.of("id"))
            .find("id")
            .orElseThrow(
                () ->
                    RequestException.malformed(
                        "missing " + path.substring(1) + " id; give it as in " + path + "?id=a1")));
  }

  public static String wellFormed(String id) {
    return JsonBody.valid(() -> RecordKey.requireId(id));
  }
}
