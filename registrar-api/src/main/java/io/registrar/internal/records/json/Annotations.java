package io.registrar.internal.records.json;

import com.fasterxml.jackson.annotation.JsonAutoDetect;
import com.fasterxml.jackson.databind.PropertyName;
import com.fasterxml.jackson.databind.annotation.JsonSerialize;
import com.fasterxml.jackson.databind.introspect.Annotated;
import com.fasterxml.jackson.databind.introspect.AnnotatedField;
import com.fasterxml.jackson.databind.introspect.AnnotatedMember;
import com.fasterxml.jackson.databind.introspect.NopAnnotationIntrospector;
import io.registrar.internal.base.library.Library;
import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What Jackson is told of a member of which its own annotations say nothing. */
final class Annotations extends NopAnnotationIntrospector {
  private static final long serialVersionUID = 1L;

  /** In the text of Jackson 3's annotation: a serializer or converter that is not Jackson's. */
  private static final Pattern OWN_FORM =
      Pattern.compile(
          "^@tools\\.jackson\\.databind\\.annotation\\.JsonSerialize\\(.*"
              + "([uU]sing|[cC]onverter)=(?!tools\\.jackson\\.)");

  /** Refuses to store in plain what Jackson 3 would have masked or encrypted. */
  @Override
  public @Nullable Object findSerializer(Annotated part) {
    Iterable<Annotation> all =
        part instanceof AnnotatedMember member && member.getAllAnnotations() != null
            ? member.getAllAnnotations().annotations()
            : part.getAnnotated() == null
                ? List.of()
                : List.of(part.getAnnotated().getAnnotations());
    for (Annotation one : all) {
      if (!part.hasAnnotation(JsonSerialize.class) && OWN_FORM.matcher(one.toString()).find()) {
        throw new IllegalArgumentException(
            "'"
                + part.getName()
                + "' has Jackson 3's @JsonSerialize, but records are stored with Jackson 2; add"
                + " Jackson 2's @JsonSerialize beside it, without attributes to store it as it is");
      }
    }
    return null;
  }

  /**
   * Stores the field behind {@code isX()}. That getter itself stays unseen, because most such
   * methods derive their result.
   */
  @Override
  public @Nullable PropertyName findNameForSerialization(Annotated part) {
    if (!(part instanceof AnnotatedField field)
        || (field.getRawType() != boolean.class && field.getRawType() != Boolean.class)
        || field.isTransient()
        || field.getDeclaringClass().isRecord()
        || field.getDeclaringClass().isAnnotationPresent(JsonAutoDetect.class)
        || isMarked(field.getAnnotated())) {
      return null;
    }
    String stem = Slot.stem(field.getName());
    List<Method> accessors =
        Stream.of(field.getDeclaringClass().getMethods())
            .filter(it -> Slot.stem(it.getName().replace("getIs", "get")).equals(stem))
            .toList();
    boolean hidden =
        accessors.stream().anyMatch(it -> it.getName().startsWith("is"))
            && accessors.stream().noneMatch(it -> it.getName().startsWith("get") || isMarked(it));
    return hidden ? PropertyName.USE_DEFAULT : null;
  }

  /** A final field is left to a constructor with arguments, which may derive it from them. */
  @Override
  public @Nullable PropertyName findNameForDeserialization(Annotated part) {
    PropertyName name = findNameForSerialization(part);
    boolean constructed =
        name != null
            && part instanceof AnnotatedField field
            && Modifier.isFinal(field.getModifiers())
            && Stream.of(field.getDeclaringClass().getDeclaredConstructors())
                .allMatch(it -> it.getParameterCount() > 0);
    return constructed ? null : name;
  }

  private static boolean isMarked(AnnotatedElement member) {
    return Stream.of(member.getAnnotations())
        .anyMatch(it -> Library.JACKSON.has(it.annotationType().getName()));
  }
}
