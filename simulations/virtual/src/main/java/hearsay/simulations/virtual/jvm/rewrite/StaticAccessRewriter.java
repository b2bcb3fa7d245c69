package hearsay.simulations.virtual.jvm.rewrite;

import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/// Has [StaticState] initialize a class before one of its static fields, static methods or
/// constructors is used.
final class StaticAccessRewriter extends MethodVisitor {

    private final ClassInfo info;
    private final ApplicationLoader loader;

    /// Whether the method's own class is known to be initialized, or being initialized, throughout.
    private final boolean isOwnClassInitialized;

    private final boolean needsEntryCheck;

    StaticAccessRewriter(
            MethodVisitor next, ClassInfo info, ApplicationLoader loader, int access, String name) {
        super(Opcodes.ASM9, next);
        this.info = info;
        this.loader = loader;
        // The constants of an enum outlive a simulation, so having one proves nothing.
        isOwnClassInitialized =
                (access & Opcodes.ACC_STATIC) != 0 || name.equals("<init>") || info.isEnum();
        needsEntryCheck = isOwnClassInitialized && !name.equals("<clinit>");
    }

    @Override
    public void visitCode() {
        super.visitCode();
        if (needsEntryCheck) Instructions.initialize(mv, info.initializationId());
    }

    @Override
    @SuppressWarnings("ReferenceEquality")
    public void visitFieldInsn(int opcode, String owner, String name, String descriptor) {
        boolean isStatic = opcode == Opcodes.GETSTATIC || opcode == Opcodes.PUTSTATIC;
        if (isStatic && loader.isUnknown(owner)) {
            super.visitLdcInsn(Type.getObjectType(owner));
            Instructions.callHook(mv, "initialize", "(Ljava/lang/Class;)V");
        }
        var named = isStatic ? loader.info(owner) : null;
        var declaring = named == null ? null : named.resolveField(name, descriptor);
        if (declaring == null || !declaring.resets(name, descriptor)) {
            super.visitFieldInsn(opcode, owner, name, descriptor);
            return;
        }
        if (declaring != info || !isOwnClassInitialized)
            Instructions.initialize(mv, declaring.initializationId());
        // The declaring class may be inaccessible here, unlike the class that the code names.
        String holder = declaring.isInterface() ? declaring.staticsHolder() : owner;
        super.visitFieldInsn(opcode, holder, name, descriptor);
    }
}
