package io.registrar.internal.records.json;

import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * A {@link ClassValue} whose values may be of this library's classes. A plain one keeps its value
 * in the class that was asked, so a class of the JDK or of a container would keep the loader of an
 * application that has been undeployed.
 */
public abstract class ClassCache<T> extends ClassValue<T> {
  private final Map<Class<?>, T> ofParentLoaders = new ConcurrentHashMap<>();

  @Override
  public final T get(Class<?> type) {
    if (!outlivesLibrary(type.getClassLoader())) {
      return super.get(type);
    }
    T known = ofParentLoaders.get(type);
    if (known == null) { // not computeIfAbsent, which would run a module's code under a monitor
      known = computeValue(type);
      ofParentLoaders.put(type, known);
    }
    return known;
  }

  private static boolean outlivesLibrary(@Nullable ClassLoader loader) {
    for (ClassLoader at = ClassCache.class.getClassLoader(); at != null; at = at.getParent()) {
      if (Objects.equals(at.getParent(), loader)) {
        return true;
      }
    }
    return false;
  }
}
