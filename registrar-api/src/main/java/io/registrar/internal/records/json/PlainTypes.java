package io.registrar.internal.records.json;

import static io.registrar.internal.records.json.UnusualJsonException.require;

import com.fasterxml.jackson.annotation.JsonEnumDefaultValue;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.util.ClassUtil;
import java.lang.annotation.Annotation;
import java.lang.reflect.AccessibleObject;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Decides which records are plain, and binds them. A plain record's components are scalars, enums,
 * plain records, lists and maps of these, sets of scalars or enums, and optionals. It does not
 * contain its own type, has no getters or setters, and no annotation that Jackson heeds but for a
 * stored name, an enum's default, and the omission of an empty map.
 */
final class PlainTypes {
  private final TextBinding text;
  private final Set<Class<?>> enclosing = new HashSet<>();

  // A type may be reached on more paths than could be walked.
  private final Map<Class<?>, JsonBinding> bound = new HashMap<>();

  private PlainTypes(TextBinding text) {
    this.text = text;
  }

  /** Null unless the type is plain. */
  static @Nullable JsonBinding bind(Class<?> type, TextBinding text) {
    try {
      return new PlainTypes(text).of(type);
    } catch (UnusualJsonException
        | ReflectiveOperationException
        | RuntimeException
        | NoClassDefFoundError notPlain) {
      return null; // Jackson reports whatever is wrong with it
    }
  }

  private JsonBinding of(Type type) throws UnusualJsonException, ReflectiveOperationException {
    if (type instanceof Class<?> plain) {
      return ofClass(plain);
    }
    require(type instanceof ParameterizedType);
    Type raw = ((ParameterizedType) type).getRawType();
    Type[] arguments = ((ParameterizedType) type).getActualTypeArguments();
    if (raw == Map.class && arguments[0] == String.class) {
      return new MapBinding(of(arguments[1]));
    } else if (raw == List.class) {
      return new ListBinding(of(arguments[0]));
    }
    require(raw == Set.class && arguments[0] instanceof Class<?> element && !element.isRecord());
    return new SetBinding(of(arguments[0]));
  }

  private JsonBinding ofClass(Class<?> type)
      throws UnusualJsonException, ReflectiveOperationException {
    JsonBinding binding = type == text.type() ? text : ScalarBinding.of(type);
    if (binding == null) {
      binding = bound.get(type);
    }
    if (binding == null) {
      require(type.isEnum() || type.isRecord());
      binding = type.isEnum() ? ofEnum(type) : ofRecord(type);
      bound.put(type, binding);
    }
    return binding;
  }

  private JsonBinding ofEnum(Class<?> type)
      throws UnusualJsonException, ReflectiveOperationException {
    Marks.requireNone(type, Set.of(type.getDeclaredFields()));
    List<String> names = new ArrayList<>();
    for (Field field : type.getDeclaredFields()) {
      require(field.isEnumConstant() || Marks.on(field).isEmpty());
    }
    for (Object constant : type.getEnumConstants()) {
      if (constant.getClass() != type) {
        Marks.requireNone(constant.getClass(), Set.of());
      }
      Field field = type.getDeclaredField(((Enum<?>) constant).name());
      List<Annotation> marks = Marks.on(field);
      marks.removeIf(JsonEnumDefaultValue.class::isInstance);
      names.add(Marks.storedName(field, marks));
    }
    require(!names.isEmpty() && new HashSet<>(names).size() == names.size());
    return new EnumBinding(type, names);
  }

  private JsonBinding ofRecord(Class<?> type)
      throws UnusualJsonException, ReflectiveOperationException {
    RecordComponent[] components = type.getRecordComponents();
    require(components.length > 0 && enclosing.add(type));
    for (Method method : type.getMethods()) {
      require(method.getDeclaringClass() == Object.class || !isProperty(method));
    }
    for (Method method : type.getDeclaredMethods()) {
      require(!isProperty(method));
    }
    Class<?>[] types = new Class<?>[components.length];
    Set<String> names = new HashSet<>();
    for (int i = 0; i < types.length; i++) {
      types[i] = components[i].getType();
      names.add(components[i].getName());
    }
    Constructor<?> constructor = opened(type.getDeclaredConstructor(types));
    require(countImplicitCreators(constructor) <= 1);
    Set<Member> examined = new HashSet<>(Set.of(constructor));
    require(Marks.on(constructor).isEmpty());
    Annotation[][] ofParameters = constructor.getParameterAnnotations();
    var properties = new RecordBinding.Property[types.length];
    for (int i = 0; i < types.length; i++) {
      Field field = opened(type.getDeclaredField(components[i].getName()));
      Method accessor = opened(components[i].getAccessor());
      examined.addAll(List.of(field, accessor));
      List<Annotation> marks = Marks.on(field);
      require(marks.equals(Marks.on(accessor)) && marks.equals(Marks.on(ofParameters[i])));
      JsonInclude include = field.getAnnotation(JsonInclude.class);
      if (include != null) {
        require(types[i] == Map.class && include.value() == JsonInclude.Include.NON_EMPTY);
        require(Marks.hasOnlyValue(include) && marks.remove(include));
      }
      String name = Marks.storedName(field, marks);
      require(name.equals(field.getName()) || names.add(name));
      Type content = field.getGenericType();
      if (types[i] == Optional.class) {
        content = ((ParameterizedType) content).getActualTypeArguments()[0];
      }
      properties[i] =
          new RecordBinding.Property(name, field, accessor, of(content), include != null);
    }
    Marks.requireNone(type, examined);
    enclosing.remove(type);
    return new RecordBinding(constructor, properties);
  }

  /**
   * Counts what Jackson may take for a way to make the record of one scalar. It cannot read a class
   * in which two of these compete.
   */
  private static int countImplicitCreators(Constructor<?> canonical) {
    Class<?> type = canonical.getDeclaringClass();
    int count = 0;
    for (Constructor<?> constructor : type.getDeclaredConstructors()) {
      count += constructor.getParameterCount() == 1 && !constructor.equals(canonical) ? 1 : 0;
    }
    for (Method method : type.getDeclaredMethods()) {
      boolean named = method.getName().equals("valueOf") || method.getName().equals("fromString");
      count += named && method.getParameterCount() == 1 ? 1 : 0;
    }
    return count;
  }

  /** Whether Jackson may take it for a getter or a setter. */
  private static boolean isProperty(Method method) {
    return !Modifier.isStatic(method.getModifiers())
        && (method.getParameterCount() == 0
            ? method.getName().startsWith("get")
            : method.getParameterCount() == 1 && method.getName().startsWith("set"));
  }

  /** A module must be open to Jackson, which gets the unusual values, and may be to it alone. */
  private static <M extends AccessibleObject & Member> M opened(M member) {
    if (member.getDeclaringClass().getModule().isNamed()) {
      ClassUtil.checkAndFixAccess(member, true);
    } else {
      member.setAccessible(true);
    }
    return member;
  }
}
