package hearsay.simulations.virtual.jvm.rewrite;

import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/// Reports each exception that a `catch` clause or JUnit's `assertThrows` receives, so that a
/// failed assertion cannot get lost.
final class CatchRewriter extends MethodVisitor {

    private final ClassInfo info;
    private final boolean hasFrames;

    /// Whether each handler names `Throwable` or `Error`.
    private final Map<Label, Boolean> isCatchAll = new HashMap<>();

    private @Nullable Label lastLabel;

    CatchRewriter(MethodVisitor next, ClassInfo info, boolean hasFrames) {
        super(Opcodes.ASM9, next);
        this.info = info;
        this.hasFrames = hasFrames;
    }

    @Override
    public void visitTryCatchBlock(Label start, Label end, Label handler, @Nullable String type) {
        // A handler without a type is a finally block, which throws the exception again.
        if (type != null)
            isCatchAll.merge(
                    handler,
                    type.equals("java/lang/Throwable") || type.equals("java/lang/Error"),
                    Boolean::logicalOr);
        super.visitTryCatchBlock(start, end, handler, type);
    }

    @Override
    public void visitLabel(Label label) {
        super.visitLabel(label);
        lastLabel = label;
        if (!hasFrames) reportIfHandler();
    }

    /// The frame of a handler must stay at its first instruction.
    @Override
    public void visitFrame(
            int type, int localCount, Object[] locals, int stackCount, Object[] stack) {
        super.visitFrame(type, localCount, locals, stackCount, stack);
        reportIfHandler();
    }

    private void reportIfHandler() {
        Boolean catchesAll = isCatchAll.remove(lastLabel);
        if (catchesAll == null) return;
        super.visitInsn(Opcodes.DUP);
        super.visitLdcInsn(Type.getObjectType(info.name()));
        super.visitInsn(catchesAll ? Opcodes.ICONST_1 : Opcodes.ICONST_0);
        Instructions.callHook(mv, "onCaught", "(Ljava/lang/Object;Ljava/lang/Class;Z)V");
    }

    @Override
    public void visitMethodInsn(
            int opcode, String owner, String name, String descriptor, boolean isInterface) {
        super.visitMethodInsn(opcode, owner, name, descriptor, isInterface);
        if (owner.startsWith("org/junit/")
                && name.startsWith("assertThrows")
                && descriptor.endsWith(")Ljava/lang/Throwable;")) {
            super.visitInsn(Opcodes.DUP);
            Instructions.callHook(mv, "onExpected", "(Ljava/lang/Throwable;)V");
        }
    }
}
