package io.registrar.internal.records.json;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.util.JsonParserDelegate;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.util.TokenBuffer;
import java.io.IOException;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Parses one object, deferring aliased fields to the end and dropping those that also appear under
 * their current name, because a record accepts each value only once.
 */
final class AliasResolvingParser extends JsonParserDelegate {
  private final JsonParser source;
  private final DeserializationContext context;
  private final Map<String, String> table;
  private final Set<String> seen = new HashSet<>();
  private final Map<String, TokenBuffer> waiting = new LinkedHashMap<>();
  private int depth = 1;

  /**
   * @param source at the object's beginning, or at a field of it
   * @param table maps aliases to current names
   */
  AliasResolvingParser(JsonParser source, DeserializationContext context, Map<String, String> table)
      throws IOException {
    super(source);
    this.source = source;
    this.context = context;
    this.table = table;
    if (source.hasToken(JsonToken.FIELD_NAME)) {
      postponeFormer(JsonToken.FIELD_NAME);
    }
  }

  @Override
  public @Nullable JsonToken nextToken() throws IOException {
    JsonToken token = delegate.nextToken();
    if (delegate != source && token == null) {
      token = nextWaiting();
    } else if (delegate == source && depth == 1) {
      token = postponeFormer(token);
    }
    if (token != null) {
      depth += token.isStructStart() ? 1 : token.isStructEnd() ? -1 : 0;
    }
    return token;
  }

  @Override
  public @Nullable JsonToken nextValue() throws IOException {
    JsonToken token = nextToken();
    return token == JsonToken.FIELD_NAME ? nextToken() : token;
  }

  @Override
  public JsonParser skipChildren() throws IOException {
    JsonToken token = delegate.currentToken();
    if (token != null && token.isStructStart()) {
      delegate.skipChildren();
      depth--;
    }
    return this;
  }

  private @Nullable JsonToken postponeFormer(@Nullable JsonToken first) throws IOException {
    JsonToken token = first;
    while (token == JsonToken.FIELD_NAME) {
      String name = source.currentName();
      String present = table.get(name);
      if (present == null) {
        seen.add(name);
        return token;
      }
      TokenBuffer field = new TokenBuffer(source, context);
      field.copyCurrentStructure(source);
      waiting.put(present, field);
      token = source.nextToken();
    }
    if (token == JsonToken.END_OBJECT) {
      waiting.keySet().removeAll(seen);
      return nextWaiting();
    }
    return token;
  }

  /** The next deferred field, or the end of the object, where the source is positioned. */
  private @Nullable JsonToken nextWaiting() throws IOException {
    if (waiting.isEmpty()) {
      delegate = source;
      return source.currentToken();
    }
    String next = waiting.keySet().iterator().next();
    delegate = waiting.remove(next).asParser(source);
    return delegate.nextToken();
  }
}
