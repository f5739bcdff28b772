package io.registrar.internal.records.failure;

import com.fasterxml.jackson.annotation.JsonAnySetter;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.exc.InvalidFormatException;
import com.fasterxml.jackson.databind.exc.InvalidTypeIdException;
import io.registrar.internal.base.library.Library;
import io.registrar.internal.base.message.Causes;
import java.lang.reflect.AnnotatedElement;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A stored value cannot be decoded. This goes to logs, probes and clients, so it quotes no value
 * but the name of a missing class. The messages of parsers and constructors might, so their
 * exceptions are described, and not kept as causes.
 */
public final class DecodingFailure extends IllegalArgumentException {
  private static final long serialVersionUID = 1L;
  private static final List<String> JDK = List.of("java.", "jdk.", "sun.");

  /** Literals, so that relocating the jar changes them too. */
  private static final List<String> OUR_DECODERS =
      List.of("io.registrar.record.", "io.registrar.internal.records.");

  private static final Pattern CLASS_NAME = Pattern.compile("[\\p{L}\\p{N}_.$/-]{1,200}");

  private final String why;

  /**
   * @param what names the value, such as "the record agent/a1"
   * @param why quotes no value
   */
  public DecodingFailure(String what, String why) {
    super(what + " cannot be read: " + why);
    this.why = why;
  }

  /** Describes the failure, and takes over the stack of its innermost cause. */
  public static DecodingFailure of(String what, RuntimeException failure) {
    DecodingFailure described = new DecodingFailure(what, causeOf(failure));
    described.setStackTrace(Causes.find(failure, Throwable.class).orElseThrow().getStackTrace());
    return described;
  }

  /** The innermost exception's class, the field that was being read, and who threw it. */
  public static String causeOf(Throwable failure) {
    Throwable innermost = failure;
    String field = "";
    for (Throwable each = failure; each != null; each = each.getCause()) {
      if (each instanceof DecodingFailure described) {
        return described.why;
      }
      innermost = each;
      if (each instanceof JsonMappingException json && field.isEmpty()) {
        field =
            json.getPath().stream().map(DecodingFailure::nameOf).collect(Collectors.joining("."));
      }
    }
    if (innermost instanceof LossyReadException) {
      return Causes.message(innermost);
    }
    String thrower =
        Stream.of(innermost.getStackTrace())
            .takeWhile(frame -> OUR_DECODERS.stream().noneMatch(frame.getClassName()::startsWith))
            .filter(frame -> JDK.stream().noneMatch(frame.getClassName()::startsWith))
            .filter(frame -> !Library.JACKSON.has(frame.getClassName()))
            .findFirst()
            .map(frame -> " in " + frame)
            .orElse("");
    return innermost.getClass().getSimpleName()
        + (field.isEmpty() ? "" : " at the field " + field)
        + thrower
        + missing(innermost);
  }

  /** The class or constant that the record names, and this program lacks. */
  private static String missing(Throwable failure) {
    if (failure instanceof InvalidTypeIdException e && e.getBaseType() != null) {
      String base = e.getBaseType().getRawClass().getName();
      return e.getTypeId() == null
          ? ": it names no subtype of " + base
          : ": this program has no subtype" + quoted(e.getTypeId()) + " of " + base;
    }
    if (failure instanceof ClassNotFoundException) {
      return ": this program has no class" + quoted(failure.getMessage());
    }
    if (failure instanceof InvalidFormatException e
        && e.getTargetType() != null
        && e.getTargetType().isEnum()) {
      return ": " + e.getTargetType().getName() + " has no such constant";
    }
    return "";
  }

  private static String quoted(@Nullable String name) {
    return name != null && CLASS_NAME.matcher(name).matches() ? " '" + name + "'" : " of that name";
  }

  /** A map's key is part of the value. */
  private static String nameOf(JsonMappingException.Reference step) {
    Object owner = step.getFrom();
    Class<?> type =
        owner instanceof Class<?> named ? named : owner == null ? Object.class : owner.getClass();
    String name = step.getFieldName();
    return type.isRecord() && name != null && !takesAnyName(type) ? name : "*";
  }

  private static boolean takesAnyName(Class<?> type) {
    return Stream.<AnnotatedElement[]>of(type.getDeclaredFields(), type.getDeclaredMethods())
        .flatMap(Stream::of)
        .anyMatch(it -> it.isAnnotationPresent(JsonAnySetter.class));
  }
}
