package io.registrar.tck;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaCodeUnit;
import com.tngtech.archunit.core.domain.JavaMethod;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import io.registrar.spi.OptionSpelling;
import io.registrar.spi.SharedArrays;
import io.registrar.spi.StorageCatalog;
import io.registrar.spi.Succession;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Whatever a backend may implement is called by a rule, or the report says that it is not. */
@Tag("release")
class SpiCoverageTest {
  private static final String SPI = "io.registrar.spi";
  private static final String KIT = "io.registrar.tck";

  private final JavaClasses classes =
      new ClassFileImporter()
          .withImportOption(new ImportOption.DoNotIncludeTests())
          .importPackages(SPI, KIT);

  @Test
  void everyMethodOfTheSpiIsCalledByARule() {
    Set<JavaCodeUnit> called = calledByRules();
    Set<String> uncalled = new TreeSet<>();
    for (JavaClass type : classes) {
      // OptionSpelling is implemented by callers, and Succession by the replicated log alone.
      if (type.isInterface()
          && type.getPackageName().equals(SPI)
          && !type.isEquivalentTo(OptionSpelling.class)
          && !type.getName().startsWith(Succession.class.getName())) {
        for (JavaMethod method : type.getMethods()) {
          if (isOwn(method) && !called.contains(method)) {
            uncalled.add(type.getSimpleName() + "." + method.getName());
          }
        }
      }
    }
    uncalled.remove("Election.succession");
    for (String key : RuleCatalogue.UNTESTED.keySet()) {
      String name = key.substring(key.indexOf(' ') + 1);
      uncalled.removeIf(method -> method.equals(name) || method.startsWith(name + "."));
    }
    assertThat(uncalled)
        .as("call these in a rule, or add 'RULE Interface.method' to RuleCatalogue.UNTESTED")
        .isEmpty();
  }

  /** Whether a backend can implement it, and it is no override of another method of the SPI. */
  private static boolean isOwn(JavaMethod method) {
    return method.getModifiers().contains(JavaModifier.PUBLIC)
        && !method.getModifiers().contains(JavaModifier.STATIC)
        && method.getOwner().getAllRawInterfaces().stream()
            .filter(above -> above.getPackageName().equals(SPI))
            .flatMap(above -> above.getMethods().stream())
            .noneMatch(above -> isLike(above, method));
  }

  /**
   * Follows calls from the rules. A class of the kit counts as a whole, because of its callbacks
   * and main methods; its methods that only pass on a call of the same name do not count.
   */
  private Set<JavaCodeUnit> calledByRules() {
    Set<JavaCodeUnit> reached = new HashSet<>();
    Deque<JavaCodeUnit> open = new ArrayDeque<>();
    classes.get(StorageTck.class).getRawInterfaces().forEach(it -> open.addAll(it.getCodeUnits()));
    while (!open.isEmpty()) {
      JavaCodeUnit unit = open.pop();
      if (!reached.add(unit) || !isFollowed(unit.getOwner())) {
        continue;
      }
      List<JavaClass> used = new ArrayList<>();
      unit.getReferencedClassObjects().forEach(literal -> used.add(literal.getRawType()));
      for (var access : unit.getAccessesFromSelf()) {
        used.add(access.getTargetOwner());
        if (access.getTarget().resolveMember().orElse(null) instanceof JavaMethod target
            && !(isLike(unit, target)
                && unit.getOwner().isAssignableTo(target.getOwner().getName()))) {
          open.add(target);
        }
      }
      used.stream()
          .filter(type -> type.getPackageName().startsWith(KIT))
          .forEach(type -> open.addAll(type.getCodeUnits()));
    }
    return reached;
  }

  private static boolean isFollowed(JavaClass type) {
    return type.getPackageName().startsWith(KIT)
        || type.isEquivalentTo(SharedArrays.class)
        || type.isEquivalentTo(StorageCatalog.class);
  }

  private static boolean isLike(JavaCodeUnit one, JavaCodeUnit other) {
    return one.getName().equals(other.getName())
        && one.getRawParameterTypes().equals(other.getRawParameterTypes());
  }
}
