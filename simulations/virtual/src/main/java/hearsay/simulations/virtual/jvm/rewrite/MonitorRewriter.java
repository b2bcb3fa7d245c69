package hearsay.simulations.virtual.jvm.rewrite;

import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/// Replaces the monitors of `synchronized` blocks and methods with simulated ones.
final class MonitorRewriter extends MethodVisitor {

    private final ClassInfo info;
    private final boolean isSynchronized;
    private final boolean isStatic;
    private final boolean hasFrames;
    private final Label bodyStart = new Label();

    MonitorRewriter(MethodVisitor next, ClassInfo info, int access, boolean hasFrames) {
        super(Opcodes.ASM9, next);
        this.info = info;
        this.hasFrames = hasFrames;
        isSynchronized = (access & Opcodes.ACC_SYNCHRONIZED) != 0;
        isStatic = (access & Opcodes.ACC_STATIC) != 0;
    }

    @Override
    public void visitCode() {
        super.visitCode();
        if (!isSynchronized) return;
        if (isStatic) super.visitLdcInsn(Type.getObjectType(info.name()));
        else super.visitVarInsn(Opcodes.ALOAD, 0);
        enter();
        super.visitLabel(bodyStart);
    }

    @Override
    @SuppressWarnings("ReferenceEquality")
    public void visitTryCatchBlock(Label start, Label end, Label handler, @Nullable String type) {
        // The handler of a synchronized block covers itself. The JIT compiler rejects a call there.
        if (start != handler || type != null) super.visitTryCatchBlock(start, end, handler, type);
    }

    @Override
    public void visitInsn(int opcode) {
        if (opcode == Opcodes.MONITORENTER) enter();
        else if (opcode == Opcodes.MONITOREXIT) {
            super.visitInsn(Opcodes.POP);
            exit();
        } else {
            if (isSynchronized && opcode >= Opcodes.IRETURN && opcode <= Opcodes.RETURN) exit();
            super.visitInsn(opcode);
        }
    }

    @Override
    public void visitMaxs(int maxStack, int maxLocals) {
        if (isSynchronized) {
            var handler = new Label();
            super.visitLabel(handler);
            if (hasFrames)
                super.visitFrame(
                        Opcodes.F_FULL, 0, new Object[0], 1, new Object[] {"java/lang/Throwable"});
            exit();
            super.visitInsn(Opcodes.ATHROW);
            // Declared last, so that the method's own handlers take precedence.
            super.visitTryCatchBlock(bodyStart, handler, handler, null);
        }
        super.visitMaxs(maxStack, maxLocals);
    }

    private void enter() {
        Instructions.callHook(mv, "enterMonitor", "(Ljava/lang/Object;)V");
    }

    private void exit() {
        Instructions.callHook(mv, "exitMonitor", "()V");
    }
}
