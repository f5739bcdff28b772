package io.registrar.internal.records.json;

import java.lang.reflect.Field;
import org.jspecify.annotations.Nullable;

/**
 * A part of a value that does not come back as it was put. Its texts quote no value.
 *
 * @param field the innermost one that holds the part; null for the whole value
 * @param what what happens to the part, and the remedy
 */
record Loss(@Nullable Field field, String what) {
  private static final String UNSTORED =
      ", or mark the field transient or with @JsonIgnore if it need not be stored";

  static final Loss CONTENT =
      new Loss(
          null,
          "would not come back as it was put; store it with a plain @JsonProperty, and let no"
              + " annotation, accessor, constructor or codec omit or change it"
              + UNSTORED);

  static final Loss ABSENT =
      new Loss(
          null,
          "would come back as null; store it with a plain @JsonProperty, and with"
              + " @JsonInclude(ALWAYS) if it may be empty"
              + UNSTORED);

  static final Loss NULL =
      new Loss(
          null,
          "is null or empty, but would come back with a value; store the null with @JsonInclude(ALWAYS),"
              + " or make it the default"
              + UNSTORED);

  static final Loss ORDER =
      new Loss(
          null,
          "would come back in another order; declare it as a Map or a Set, and let no annotation,"
              + " setter or constructor reorder it, or use a HashMap or a HashSet if no order is meant");

  static final Loss COMPARATOR =
      new Loss(
          null,
          "has a comparator, which is not stored; let its class's constructor or setter copy the"
              + " elements into a collection with that comparator, or use their natural order");

  static final Loss DEFAULTS =
      new Loss(
          null,
          "holds Properties with defaults, which are not stored; copy each of their"
              + " stringPropertyNames() into Properties without defaults");

  private static final String WHERE_CREATED = " in the constructor, or where the value is created";

  static final Loss REGION =
      new Loss(
          null,
          "holds a time whose zone would come back as a mere offset, as in a map's key or with a"
              + " pattern; call withFixedOffsetZone()"
              + WHERE_CREATED
              + ", and keep the ZoneId in a field of its own if you need it");

  static final Loss ZONE =
      new Loss(
          null,
          "holds a time that would come back in another zone; convert it to the zone of its format"
              + " or codec, with withZoneSameInstant or withOffsetSameInstant,"
              + WHERE_CREATED);

  static final Loss FRACTION =
      new Loss(
          null,
          "holds a time that is more exact than its pattern or codec; cut it to a unit that is"
              + " stored, as with truncatedTo(ChronoUnit.SECONDS),"
              + WHERE_CREATED);

  static @Nullable Loss unless(boolean same) {
    return same ? null : CONTENT;
  }

  static Loss closed(Class<?> type) {
    return new Loss(
        null,
        "holds the class "
            + name(type)
            + ", whose fields are closed, so that nothing shows whether it comes back whole; open"
            + " its package, or use another type"
            + UNSTORED);
  }

  static Loss ofClass(Class<?> put, Class<?> back) {
    String base = name(back);
    String remedy =
        back.isAssignableFrom(put) && !Shapes.isOfJdk(back)
            ? "annotate " + base + " with @JsonTypeInfo and @JsonSubTypes"
            : "declare that class (in Scala with @JsonDeserialize), or a JsonNode for any JSON";
    return new Loss(
        null,
        "holds the class " + name(put) + ", which would come back as " + base + "; " + remedy);
  }

  Loss in(Field holder) {
    return field != null ? this : new Loss(holder, what);
  }

  String explain() {
    return field == null
        ? "it " + what
        : "the field '" + field.getName() + "' of " + name(field.getDeclaringClass()) + " " + what;
  }

  private static String name(Class<?> type) {
    return type.isAnonymousClass() ? type.getName() : type.getSimpleName();
  }
}
