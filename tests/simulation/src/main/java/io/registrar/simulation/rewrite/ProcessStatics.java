package io.registrar.simulation.rewrite;

import static io.registrar.simulation.rewrite.MethodRewriter.hook;

import java.util.List;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TypeInsnNode;

/**
 * Gives each simulated process its own value of the fields in {@link Redirects#OF_A_PROCESS}. A
 * copy of the class's initializer makes that value, and sets no other field.
 */
final class ProcessStatics {
  private ProcessStatics() {}

  /** Returns those of the fields that this class declares. */
  static List<String> separate(ClassNode type) {
    List<String> own =
        type.fields.stream()
            .map(field -> nameOf(type.name, field.name))
            .filter(Redirects.OF_A_PROCESS::contains)
            .toList();
    if (!own.isEmpty()) {
      type.methods.add(initializerOf(type));
    }
    type.methods.forEach(method -> redirectReads(method.instructions));
    return own;
  }

  private static MethodNode initializerOf(ClassNode type) {
    MethodNode copy = new MethodNode(Opcodes.ACC_STATIC, "initializeProcess", "()V", null, null);
    MethodNode original =
        type.methods.stream().filter(it -> it.name.equals("<clinit>")).findAny().orElseThrow();
    original.accept(copy);
    original.instructions.resetLabels();
    for (AbstractInsnNode step : copy.instructions.toArray()) {
      if (step instanceof FieldInsnNode field && field.getOpcode() == Opcodes.PUTSTATIC) {
        String name = nameOf(field.owner, field.name);
        if (Redirects.OF_A_PROCESS.contains(name)) {
          copy.instructions.insertBefore(step, new LdcInsnNode(name));
          copy.instructions.set(step, hook("setOwn", "(Ljava/lang/Object;Ljava/lang/String;)V"));
        } else {
          boolean wide = Type.getType(field.desc).getSize() == 2;
          copy.instructions.set(step, new InsnNode(wide ? Opcodes.POP2 : Opcodes.POP));
        }
      }
    }
    return copy;
  }

  private static void redirectReads(InsnList code) {
    for (AbstractInsnNode step : code.toArray()) {
      if (step instanceof FieldInsnNode field
          && field.getOpcode() == Opcodes.GETSTATIC
          && Redirects.OF_A_PROCESS.contains(nameOf(field.owner, field.name))) {
        code.insertBefore(step, new LdcInsnNode(Type.getObjectType(field.owner)));
        code.insertBefore(step, new LdcInsnNode(nameOf(field.owner, field.name)));
        code.insertBefore(
            step, hook("getOwn", "(Ljava/lang/Class;Ljava/lang/String;)Ljava/lang/Object;"));
        code.set(
            step, new TypeInsnNode(Opcodes.CHECKCAST, Type.getType(field.desc).getInternalName()));
      }
    }
  }

  private static String nameOf(String type, String field) {
    return Redirects.simple(type) + "." + field;
  }
}
