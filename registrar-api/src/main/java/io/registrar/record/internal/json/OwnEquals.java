package io.registrar.record.internal.json;

import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.LoggerFactory;

/** Whether a class has an {@code equals} of its own, which may overlook some of its fields. */
enum OwnEquals {
  /** It compares identities, or is the one that the compiler generates for a record. */
  NONE,
  ORDINARY,
  /** A record's own, which is final as the generated one is. */
  FINAL;

  private static final ClassValue<OwnEquals> KNOWN =
      new ClassCache<>() {
        @Override
        protected OwnEquals computeValue(Class<?> type) {
          return find(type);
        }
      };

  static OwnEquals of(Class<?> type) {
    return KNOWN.get(type);
  }

  private static OwnEquals find(Class<?> type) {
    Method equals;
    try {
      equals = type.getMethod("equals", Object.class);
    } catch (NoSuchMethodException e) {
      return NONE; // an interface
    } catch (LinkageError e) { // another method names a class that is absent
      return !type.isRecord() ? ORDINARY : isGenerated(type) ? NONE : FINAL;
    }
    if (equals.getDeclaringClass() == Object.class) {
      return NONE;
    }
    if (!type.isRecord() || !Modifier.isFinal(equals.getModifiers())) {
      return ORDINARY;
    }
    return isGenerated(type) ? NONE : FINAL;
  }

  /**
   * Reflection shows no difference, but only the generated method has a dynamic call of the name
   * "equals". To take it for the record's own costs only time.
   */
  private static boolean isGenerated(Class<?> record) {
    String file = "/" + record.getName().replace('.', '/') + ".class";
    try (InputStream found = record.getResourceAsStream(file)) {
      return found != null
          && dynamicCalls(new DataInputStream(new BufferedInputStream(found))).contains("equals");
    } catch (IOException | IndexOutOfBoundsException e) {
      LoggerFactory.getLogger(OwnEquals.class).debug("cannot read {}", file, e);
      return false;
    }
  }

  /** Reads the constant pool, as section 4.4 of the JVM's specification defines it. */
  private static List<String> dynamicCalls(DataInputStream in) throws IOException {
    in.skipNBytes(8); // magic and version
    int count = in.readUnsignedShort();
    String[] texts = new String[count];
    int[] nameAt = new int[count];
    List<Integer> calls = new ArrayList<>();
    for (int i = 1; i < count; i++) {
      switch (in.readUnsignedByte()) {
        case 1 -> texts[i] = in.readUTF();
        case 12 -> nameAt[i] = in.readInt() >>> 16; // a name and a type
        case 18 -> calls.add(in.readInt() & 0xffff);
        case 5, 6 -> {
          in.skipNBytes(8);
          i++; // a long or a double counts twice
        }
        case 7, 8, 16, 19, 20 -> in.skipNBytes(2);
        case 15 -> in.skipNBytes(3);
        default -> in.skipNBytes(4);
      }
    }
    return calls.stream().map(call -> String.valueOf(texts[nameAt[call]])).toList();
  }
}
