package hearsay.simulations.virtual.jvm.rewrite;

import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/// Keeps the identity of an enum's constants when the enum is initialized again. As soon as a new
/// object has its name, the constructor clears the original object and continues with that one.
final class EnumRewriter extends MethodVisitor {

    private final ClassInfo info;
    private final ApplicationLoader loader;
    private final boolean isStaticInitializer;
    private boolean awaitsSuperCall;

    EnumRewriter(MethodVisitor next, ClassInfo info, ApplicationLoader loader, String method) {
        super(Opcodes.ASM9, next);
        this.info = info;
        this.loader = loader;
        isStaticInitializer = method.equals("<clinit>");
        awaitsSuperCall = method.equals("<init>");
    }

    @Override
    public void visitMethodInsn(
            int opcode, String owner, String name, String descriptor, boolean isInterface) {
        super.visitMethodInsn(opcode, owner, name, descriptor, isInterface);
        if (!name.equals("<init>")) return;
        if (isStaticInitializer && isEnum(owner)) replaceWithCanonical(owner);
        boolean isSuper = owner.equals(info.superName());
        if (awaitsSuperCall && (isSuper || owner.equals(info.name()))) {
            awaitsSuperCall = false;
            super.visitVarInsn(Opcodes.ALOAD, 0);
            replaceWithCanonical(info.name());
            super.visitVarInsn(Opcodes.ASTORE, 0);
            if (isSuper) clearFields();
        }
    }

    private boolean isEnum(String type) {
        var other = loader.info(type);
        return other != null && other.isEnum();
    }

    private void replaceWithCanonical(String type) {
        Instructions.callHook(mv, "canonical", "(Ljava/lang/Enum;)Ljava/lang/Enum;");
        super.visitTypeInsn(Opcodes.CHECKCAST, type);
    }

    private void clearFields() {
        for (var field : info.fields()) {
            if (field.isStatic()) continue;
            super.visitVarInsn(Opcodes.ALOAD, 0);
            Instructions.pushZero(mv, field.descriptor());
            super.visitFieldInsn(Opcodes.PUTFIELD, info.name(), field.name(), field.descriptor());
        }
    }
}
