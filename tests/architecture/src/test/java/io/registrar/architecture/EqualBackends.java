package io.registrar.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import io.registrar.spi.Election;
import io.registrar.spi.Leadership;
import io.registrar.spi.Storage;
import java.util.stream.Stream;

/** Finds the internal interfaces by which our backends can do what a third party's cannot. */
final class EqualBackends {
  private EqualBackends() {}

  /** The command uses {@code ReplaceableServer} for a verb that only SQL databases need. */
  static void check(JavaClasses classes) {
    assertThat(classes.stream().filter(EqualBackends::isHook).map(JavaClass::getSimpleName))
        .as(
            "internal interfaces of storages, elections and leaderships; offer a default method in the SPI instead")
        .containsExactlyInAnyOrder("ReplaceableServer");
  }

  private static boolean isHook(JavaClass type) {
    if (!type.isInterface()
        || type.getPackageName().equals("io.registrar.spi")
        || !isOfTheCore(type)) {
      return false;
    }
    boolean unimplemented = type.getAllSubclasses().isEmpty();
    return type.getAllSubclasses().stream().anyMatch(EqualBackends::isOfABackend)
        || (unimplemented && !type.getInstanceofChecksWithTypeOfSelf().isEmpty());
  }

  private static boolean isOfTheCore(JavaClass type) {
    return type.getSource().orElseThrow().getUri().toString().contains("registrar-api");
  }

  private static boolean isOfABackend(JavaClass type) {
    return Stream.of(Storage.class, Election.class, Leadership.class)
        .anyMatch(type::isAssignableTo);
  }
}
