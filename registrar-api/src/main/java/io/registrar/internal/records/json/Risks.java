package io.registrar.internal.records.json;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.SerializationConfig;
import com.fasterxml.jackson.databind.annotation.JsonSerialize;
import com.fasterxml.jackson.databind.introspect.AnnotatedField;
import com.fasterxml.jackson.databind.introspect.AnnotatedMember;
import java.lang.reflect.Field;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Names, from the declarations alone, the fields for which a put is refused only with some values.
 * It goes by names and can name too many, so it only advises, and {@link ValueComparison} decides.
 */
final class Risks {
  private final Shapes shapes;
  private final Set<JavaType> met = new HashSet<>();
  private final Map<String, String> found = new TreeMap<>();

  private Risks(Shapes shapes) {
    this.shapes = shapes;
  }

  static Map<String, String> of(Class<?> type, Shapes shapes) {
    Risks risks = new Risks(shapes);
    risks.visit(shapes.mapper.constructType(type), type.getName());
    return risks.found;
  }

  private void visit(JavaType type, String where) {
    if (type.isJavaLangObject()) {
      found.put(
          where,
          "it is declared as Object, so a small Long, a time or a class of yours in it is refused");
    } else if (type.getContentType() != null) {
      visit(type.getContentType(), where);
    } else if (!Shapes.isOfJdk(type.getRawClass()) && met.add(type)) {
      SerializationConfig config = shapes.mapper.getSerializationConfig();
      BeanDescription bean = config.introspect(type);
      config
          .getSubtypeResolver()
          .collectAndResolveSubtypesByClass(config, bean.getClassInfo())
          .forEach(subtype -> visit(config.constructType(subtype.getType()), where));
      if (bean.findJsonValueAccessor() == null
          && !bean.getClassInfo().hasAnnotation(JsonSerialize.class)) {
        visitFields(bean);
      }
    }
  }

  private void visitFields(BeanDescription bean) {
    Map<String, AnnotatedMember> stored = new HashMap<>();
    bean.findProperties().stream()
        .filter(it -> it.couldSerialize())
        .forEach(it -> stored.put(Slot.stem(it.getInternalName()), it.getAccessor()));
    Set<Field> compared = new HashSet<>();
    for (Slot slot : shapes.get(bean.getBeanClass()).slots()) {
      compared.add(slot.field());
    }
    for (AnnotatedField field : bean.getClassInfo().fields()) {
      String name = field.getDeclaringClass().getName() + "." + field.getName();
      boolean rest = bean.findAnyGetter() != null && field.getType().isMapLikeType();
      AnnotatedMember accessor = stored.get(Slot.stem(field.getName()));
      if (!compared.contains(field.getAnnotated()) || field.hasAnnotation(JsonTypeInfo.class)) {
        continue;
      } else if (rest || accessor != null) {
        if (accessor != null && !shapes.isDeclaredByLibrary(field.getDeclaringClass())) {
          TimeRisks.of(field.getType(), accessor, shapes.mapper)
              .ifPresent(cause -> found.put(name, cause));
        }
        visit(field.getType(), name);
      } else {
        found.put(name, "it is neither stored nor marked, so a put is refused once it holds data");
      }
    }
  }
}
