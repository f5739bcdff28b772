package io.registrar.simulation.rewrite;

import static io.registrar.simulation.rewrite.Redirects.HOOKS;
import static io.registrar.simulation.rewrite.Redirects.simple;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.FrameNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.LabelNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TryCatchBlockNode;
import org.objectweb.asm.tree.VarInsnNode;

/** Rewrites one method in place. */
final class MethodRewriter {
  private static final String ON_OBJECT = "(Ljava/lang/Object;)V";

  private final Rewriter all;
  private final String owner;
  private final MethodNode method;
  private final InsnList code;
  private final boolean switches;

  MethodRewriter(Rewriter all, String owner, MethodNode method) {
    this.all = all;
    this.owner = owner;
    this.method = method;
    this.code = method.instructions;
    this.switches = !all.ofJdk && !Redirects.NO_SWITCHES.matcher(owner).matches();
  }

  void rewrite() {
    for (AbstractInsnNode step : code.toArray()) {
      if (isSwitch(step)) {
        code.insertBefore(step, hook("maySwitch", "()V"));
      }
      if (step.getOpcode() == Opcodes.MONITORENTER || step.getOpcode() == Opcodes.MONITOREXIT) {
        monitor(step);
      } else if (step instanceof MethodInsnNode call) {
        call(call);
      } else if (step instanceof InvokeDynamicInsnNode site) {
        references(site.bsmArgs);
      } else if (step instanceof LdcInsnNode constant) {
        shrink(constant);
      }
    }
    if (!all.ofJdk && (method.access & Opcodes.ACC_SYNCHRONIZED) != 0) {
      method.access &= ~Opcodes.ACC_SYNCHRONIZED;
      enclose("enter", "exit", ON_OBJECT);
      if (switches) {
        code.insert(hook("maySwitch", "()V"));
      }
    } else if (!all.ofJdk && method.name.equals("<clinit>")) { // it runs in only one seed
      enclose("beginAtomic", "endAtomic", "()V");
    }
  }

  private boolean isSwitch(AbstractInsnNode step) {
    if (step instanceof FieldInsnNode field) {
      return switches && all.volatiles.contains(field.owner + "." + field.name);
    } else if (step instanceof MethodInsnNode call) {
      return switches && Redirects.SWITCHES.matcher(call.owner).matches();
    }
    return switches && step.getOpcode() == Opcodes.MONITORENTER;
  }

  private void monitor(AbstractInsnNode step) {
    boolean enters = step.getOpcode() == Opcodes.MONITORENTER;
    if (all.ofJdk) { // it keeps its real monitors, so no other thread may run meanwhile
      code.insertBefore(step, hook(enters ? "beginAtomic" : "endAtomic", "()V"));
    } else {
      code.set(step, hook(enters ? "enter" : "exit", ON_OBJECT));
    }
  }

  private void call(MethodInsnNode call) {
    Handle to = standIn(call.owner, call.name, call.desc, call.getOpcode() == Opcodes.INVOKESTATIC);
    if (to != null) {
      code.set(
          call,
          new MethodInsnNode(Opcodes.INVOKESTATIC, to.getOwner(), to.getName(), to.getDesc()));
    } else if (isRefused(call.owner, call.name, call.desc)) {
      code.insertBefore(call, hook("refuse", "()V"));
    }
  }

  /** For one such as {@code System::nanoTime}. */
  private void references(Object[] arguments) {
    for (int i = 0; i < arguments.length; i++) {
      if (arguments[i] instanceof Handle it) {
        boolean isStatic = it.getTag() == Opcodes.H_INVOKESTATIC;
        Handle to = standIn(it.getOwner(), it.getName(), it.getDesc(), isStatic);
        arguments[i] = to == null ? it : to;
        if (to == null && isRefused(it.getOwner(), it.getName(), it.getDesc())) {
          code.insert(hook("refuse", "()V"));
        }
      }
    }
  }

  private @Nullable Handle standIn(String type, String name, String descriptor, boolean isStatic) {
    boolean ofObject = name.matches("wait|notify|notifyAll") && !isStatic;
    String call = (ofObject ? "Object" : simple(type)) + "." + name;
    String key = all.redirects.containsKey(call) ? call : call + descriptor;
    String standIn = all.redirects.get(key);
    if (standIn == null) {
      return null;
    }
    all.used.add(key);
    String receiver = isStatic ? "" : "L" + (ofObject ? "java/lang/Object" : type) + ";";
    return new Handle(
        Opcodes.H_INVOKESTATIC,
        standIn,
        ofObject ? name + "On" : name,
        "(" + receiver + descriptor.substring(1),
        false);
  }

  private boolean isRefused(String type, String name, String descriptor) {
    boolean refused =
        !all.ofJdk && Redirects.UNKNOWN.matcher(type + "." + name + descriptor).matches();
    if (refused && !Redirects.NOT_RUN.matcher(owner).matches()) {
      all.unknown.add(simple(owner) + "." + method.name + " calls " + simple(type) + "." + name);
    }
    return refused;
  }

  private void shrink(LdcInsnNode constant) {
    List<Long> change = Redirects.CONSTANTS.get(simple(owner));
    if (change != null && change.get(0).equals(constant.cst)) {
      constant.cst = change.get(1);
      all.used.add(simple(owner));
    }
  }

  /** As {@code first(); try { ... } finally { last(); }}. */
  private void enclose(String first, String last, String descriptor) {
    for (AbstractInsnNode step : code.toArray()) {
      if (step.getOpcode() >= Opcodes.IRETURN && step.getOpcode() <= Opcodes.RETURN) {
        code.insertBefore(step, onLock(last, descriptor));
      }
    }
    LabelNode start = new LabelNode();
    LabelNode handler = new LabelNode();
    code.insert(start);
    code.insert(onLock(first, descriptor));
    Object[] locals = isStatic() ? new Object[0] : new Object[] {owner};
    code.add(handler);
    code.add(
        new FrameNode(
            Opcodes.F_NEW, locals.length, locals, 1, new Object[] {"java/lang/Throwable"}));
    code.add(onLock(last, descriptor));
    code.add(new InsnNode(Opcodes.ATHROW));
    method.tryCatchBlocks.add(new TryCatchBlockNode(start, handler, handler, null));
  }

  private InsnList onLock(String name, String descriptor) {
    InsnList steps = new InsnList();
    if (descriptor.equals(ON_OBJECT)) {
      steps.add(
          isStatic()
              ? new LdcInsnNode(Type.getObjectType(owner))
              : new VarInsnNode(Opcodes.ALOAD, 0));
    }
    steps.add(hook(name, descriptor));
    return steps;
  }

  private boolean isStatic() {
    return (method.access & Opcodes.ACC_STATIC) != 0;
  }

  static MethodInsnNode hook(String name, String descriptor) {
    return new MethodInsnNode(Opcodes.INVOKESTATIC, HOOKS, name, descriptor);
  }
}
