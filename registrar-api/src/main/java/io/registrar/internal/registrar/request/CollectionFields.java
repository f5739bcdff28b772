package io.registrar.internal.registrar.request;

import io.registrar.internal.base.library.LibraryClasses;
import io.registrar.internal.registrar.request.RequestFields.Part;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Finds maps and collections that keep content in fields of their own, which a {@link
 * RequestFingerprint} would miss, because it hashes only the elements. A field is content if the
 * elements are known to be elsewhere: in a complete superclass of Java's, such as {@code HashMap},
 * or in another field. In any other class, nothing tells content from the structure that holds the
 * elements. The fields of a library's class are its own bookkeeping, such as a multimap's key.
 */
final class CollectionFields extends ClassValue<CollectionFields.Own> {
  /** A method reference's frame is hidden, and is all that shows who wrote it. */
  private static final StackWalker STACK =
      StackWalker.getInstance(
          Set.of(StackWalker.Option.RETAIN_CLASS_REFERENCE, StackWalker.Option.SHOW_HIDDEN_FRAMES));

  record Own(List<Part> fields, boolean inheritsElements) {}

  @Override
  protected Own computeValue(Class<?> type) {
    List<Part> fields = new ArrayList<>();
    Class<?> owner = type;
    for (; !RequestFields.isJavas(owner); owner = Objects.requireNonNull(owner.getSuperclass())) {
      if (!LibraryClasses.isWellKnown(owner)) {
        for (Field field : owner.getDeclaredFields()) {
          if (RequestFields.isLasting(field) && field.trySetAccessible()) {
            fields.add(Part.of(field));
          }
        }
      }
    }
    boolean complete = owner != Object.class && !Modifier.isAbstract(owner.getModifiers());
    return new Own(List.copyOf(fields), complete);
  }

  /**
   * @throws IllegalArgumentException if another request with the same elements could differ from it
   */
  void requireNoContent(Object container) {
    Own own = get(container.getClass());
    List<Part> others =
        own.fields().stream().filter(it -> !holdsTheElements(it.in(container), container)).toList();
    if (!own.inheritsElements() && others.size() == own.fields().size()) {
      return;
    }
    for (Part field : others) {
      if (RequestFields.counts(field.field())
          && field.in(container) != null
          && !LibraryClasses.has(
              field.field().getDeclaringClass(), LibraryClasses.organisation(caller()))) {
        throw RequestFields.unfit(
            container.getClass(),
            "only its elements would count, and not its field '"
                + field.name()
                + "'; use a record of both, or mark a field transient that is no content");
      }
    }
  }

  private static boolean holdsTheElements(@Nullable Object held, Object container) {
    return (held instanceof Map || held instanceof Collection) && held.equals(container);
  }

  /** Looks at the calling thread's stack, so ask only where the answer decides. */
  private static Class<?> caller() {
    return STACK.walk(
        frames ->
            frames
                .<Class<?>>map(StackWalker.StackFrame::getDeclaringClass)
                .filter(it -> !RequestFields.isJavas(it) && !isFingerprinting(it))
                .findFirst()
                .orElse(CollectionFields.class));
  }

  private static boolean isFingerprinting(Class<?> type) {
    return type.getPackageName().equals(CollectionFields.class.getPackageName())
        || type.getName().equals("io.registrar.RequestKey");
  }
}
