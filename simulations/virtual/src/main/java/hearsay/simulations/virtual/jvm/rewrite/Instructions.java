package hearsay.simulations.virtual.jvm.rewrite;

import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/// Instruction sequences that several rewriters emit.
final class Instructions {

    static final String HOOKS = Type.getInternalName(ApplicationHooks.class);

    private Instructions() {}

    static void callHook(MethodVisitor method, String name, String descriptor) {
        method.visitMethodInsn(Opcodes.INVOKESTATIC, HOOKS, name, descriptor, false);
    }

    /// Initializes the class with that ID, if there is one.
    static void initialize(MethodVisitor method, int id) {
        if (id == ClassInfo.NO_ID) return;
        method.visitLdcInsn(id);
        callHook(method, "initialize", "(I)V");
    }

    /// Pushes the default value of a field.
    static void pushZero(MethodVisitor method, String descriptor) {
        method.visitInsn(
                switch (descriptor.charAt(0)) {
                    case 'L', '[' -> Opcodes.ACONST_NULL;
                    case 'J' -> Opcodes.LCONST_0;
                    case 'F' -> Opcodes.FCONST_0;
                    case 'D' -> Opcodes.DCONST_0;
                    default -> Opcodes.ICONST_0;
                });
    }
}
