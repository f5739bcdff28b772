package io.registrar.internal.base.backend;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.Registrar;
import java.io.File;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * A user's compiler warns when it loads a class with {@code @GuardedBy}, because it lacks that jar.
 * An annotation processor that looks at the fields of a promised class makes it load their classes.
 */
class GuardedByTest {
  @Test
  void neitherAPromisedClassNorTheClassOfItsFieldHasTheAnnotation() throws Exception {
    Path root =
        Path.of(Registrar.class.getProtectionDomain().getCodeSource().getLocation().toURI());
    Set<Class<?>> loaded = new HashSet<>();
    for (String name : namesOutsideInternalPackages(root)) {
      Class<?> type = Class.forName(name, false, Registrar.class.getClassLoader());
      if (Modifier.isPublic(type.getModifiers())) {
        loaded.add(type);
        Stream.of(type.getDeclaredFields()).map(Field::getType).forEach(loaded::add);
      }
    }
    List<Class<?>> annotated = new ArrayList<>();
    for (Class<?> type : loaded) {
      Path file = root.resolve(type.getName().replace('.', '/') + ".class");
      if (Files.exists(file) && Files.readString(file, ISO_8859_1).contains("/GuardedBy;")) {
        annotated.add(type);
      }
    }
    assertThat(loaded).contains(Registrar.class);
    assertThat(annotated).isEmpty();
  }

  private static List<String> namesOutsideInternalPackages(Path root) throws Exception {
    try (Stream<Path> files = Files.walk(root)) {
      return files
          .map(file -> root.relativize(file).toString().replace(File.separatorChar, '.'))
          .filter(name -> name.startsWith("io.") && name.endsWith(".class"))
          .filter(name -> !name.contains(".internal."))
          .map(name -> name.substring(0, name.length() - ".class".length()))
          .toList();
    }
  }
}
