package io.registrar.internal.records.json;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.databind.DatabindContext;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.cfg.MapperConfig;
import com.fasterxml.jackson.databind.exc.InvalidTypeIdException;
import com.fasterxml.jackson.databind.jsontype.NamedType;
import com.fasterxml.jackson.databind.jsontype.PolymorphicTypeValidator;
import com.fasterxml.jackson.databind.jsontype.TypeIdResolver;
import com.fasterxml.jackson.databind.jsontype.TypeResolverBuilder;
import com.fasterxml.jackson.databind.jsontype.impl.StdTypeResolverBuilder;
import com.fasterxml.jackson.databind.jsontype.impl.TypeIdResolverBase;
import java.io.IOException;
import java.util.Collection;
import org.jspecify.annotations.Nullable;

/**
 * For {@link OverlookedParts}: fails the read if a {@code defaultImpl} takes the place of a subtype
 * that is stored. A value without a subtype's id still gets it.
 */
final class KnownSubtypes extends StdTypeResolverBuilder {
  private KnownSubtypes(StdTypeResolverBuilder usual) {
    super(usual, usual.getDefaultImpl());
  }

  /** A builder of the user's stays as it is. */
  static @Nullable TypeResolverBuilder<?> of(@Nullable TypeResolverBuilder<?> usual) {
    return usual != null
            && usual.getClass() == StdTypeResolverBuilder.class
            && usual.getDefaultImpl() != null
        ? new KnownSubtypes((StdTypeResolverBuilder) usual)
        : usual;
  }

  @Override
  protected TypeIdResolver idResolver(
      MapperConfig<?> config,
      JavaType base,
      PolymorphicTypeValidator validator,
      Collection<NamedType> subtypes,
      boolean forWriting,
      boolean forReading) {
    return new Checking(
        super.idResolver(config, base, validator, subtypes, forWriting, forReading), base);
  }

  private static final class Checking extends TypeIdResolverBase {
    private static final long serialVersionUID = 1L;

    private final transient TypeIdResolver usual;
    private final JavaType base;

    Checking(TypeIdResolver usual, JavaType base) {
      this.usual = usual;
      this.base = base;
    }

    @Override
    public @Nullable JavaType typeFromId(DatabindContext context, String id) throws IOException {
      JavaType known = usual.typeFromId(context, id);
      if (known == null && !id.isEmpty() && LostTexts.has(context, id)) {
        throw InvalidTypeIdException.from(null, "the type has no such subtype", base, id);
      }
      return known;
    }

    @Override
    public String idFromBaseType() {
      return usual.idFromBaseType();
    }

    @Override
    public String idFromValue(Object value) {
      return usual.idFromValue(value);
    }

    @Override
    public String idFromValueAndType(@Nullable Object value, Class<?> type) {
      return usual.idFromValueAndType(value, type);
    }

    @Override
    public JsonTypeInfo.Id getMechanism() {
      return usual.getMechanism();
    }
  }
}
