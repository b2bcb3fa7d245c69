package hearsay.simulations.virtual.jvm.rewrite;

import static org.objectweb.asm.Opcodes.ACC_FINAL;
import static org.objectweb.asm.Opcodes.ACC_NATIVE;
import static org.objectweb.asm.Opcodes.ACC_PRIVATE;
import static org.objectweb.asm.Opcodes.ACC_PUBLIC;
import static org.objectweb.asm.Opcodes.ACC_STATIC;
import static org.objectweb.asm.Opcodes.ACC_SYNCHRONIZED;
import static org.objectweb.asm.Opcodes.ACC_SYNTHETIC;

import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.FieldVisitor;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/// Rewrites an application class for simulation. No rewrite adds a branch, so the stack map frames
/// stay valid and no other class has to be loaded.
final class ClassRewriter extends ClassVisitor {

    /// The added method that clears the static fields and runs the static initializer.
    static final String INITIALIZE = "$hearsay$initialize";

    /// The new name of the static initializer.
    private static final String STATIC_INITIALIZER = "$hearsay$clinit";

    private static final int HIDDEN_STATIC = ACC_PRIVATE | ACC_STATIC | ACC_SYNTHETIC;

    /// The most operand stack slots that any inserted sequence needs.
    private static final int EXTRA_STACK = 3;

    private final ClassInfo info;
    private final ApplicationLoader loader;
    private int majorVersion;

    private ClassRewriter(ClassVisitor next, ClassInfo info, ApplicationLoader loader) {
        super(Opcodes.ASM9, next);
        this.info = info;
        this.loader = loader;
    }

    static byte[] rewrite(ClassReader original, ClassInfo info, ApplicationLoader loader) {
        // Frames are optional before Java 7, but an interface that is raised to Java 8 needs them.
        boolean needsFrames =
                isResetInterface(info) && original.readUnsignedShort(6) < Opcodes.V1_7;
        var writer = new ClassWriter(needsFrames ? ClassWriter.COMPUTE_FRAMES : 0);
        original.accept(new ClassRewriter(writer, info, loader), 0);
        return writer.toByteArray();
    }

    private static boolean isResetInterface(ClassInfo info) {
        return info.isInterface() && info.hasStaticState();
    }

    /// Returns the class that holds the static fields of an interface.
    static byte[] companionOf(ClassInfo info) {
        var writer = new ClassWriter(0);
        int access = ACC_PUBLIC | ACC_FINAL | ACC_SYNTHETIC;
        writer.visit(Opcodes.V1_8, access, info.staticsHolder(), null, "java/lang/Object", null);
        for (var field : info.fields())
            if (field.isStaticState())
                writer.visitField(
                        ACC_PUBLIC | ACC_STATIC, field.name(), field.descriptor(), null, null);
        return writer.toByteArray();
    }

    @Override
    public void visit(
            int version,
            int access,
            String name,
            @Nullable String signature,
            @Nullable String superName,
            String @Nullable [] interfaces) {
        majorVersion = version & 0xFFFF;
        if (isResetInterface(info) && majorVersion < Opcodes.V1_8) {
            // Only since Java 8 can an interface have the static methods that reset it.
            int flags = (access | Opcodes.ACC_ABSTRACT) & ~Opcodes.ACC_SUPER;
            super.visit(Opcodes.V1_8, flags, name, signature, superName, interfaces);
            return;
        }
        // Class constants, which static synchronized methods now need, came with Java 5.
        int raised = majorVersion < Opcodes.V1_5 ? Opcodes.V1_5 : version;
        super.visit(raised, access, name, signature, superName, interfaces);
    }

    @Override
    public FieldVisitor visitField(
            int access,
            String name,
            String descriptor,
            @Nullable String signature,
            @Nullable Object value) {
        boolean isReset = !info.isInterface() && info.resets(name, descriptor);
        return super.visitField(
                isReset ? access & ~ACC_FINAL : access, name, descriptor, signature, value);
    }

    @Override
    public @Nullable MethodVisitor visitMethod(
            int access,
            String name,
            String descriptor,
            @Nullable String signature,
            String @Nullable [] exceptions) {
        if ((access & (ACC_NATIVE | Opcodes.ACC_ABSTRACT)) != 0)
            return super.visitMethod(access, name, descriptor, signature, exceptions);
        boolean isMovedInitializer = name.equals("<clinit>") && info.hasStaticState();
        MethodVisitor method =
                super.visitMethod(
                        isMovedInitializer ? HIDDEN_STATIC : access & ~ACC_SYNCHRONIZED,
                        isMovedInitializer ? STATIC_INITIALIZER : name,
                        descriptor,
                        signature,
                        exceptions);
        if (name.equals("finalize") && descriptor.equals("()V")) {
            // A finalizer would run on a real thread, in the middle of a later simulation.
            method.visitCode();
            finish(method, Opcodes.RETURN);
            return null;
        }
        method = new CallRewriter(new StackGrowth(method));
        method = new CatchRewriter(method, info, majorVersion >= Opcodes.V1_6);
        method = new MonitorRewriter(method, info, access, majorVersion >= Opcodes.V1_6);
        method = new StaticAccessRewriter(method, info, loader, access, name);
        return info.isEnum() ? new EnumRewriter(method, info, loader, name) : method;
    }

    @Override
    public void visitEnd() {
        if (info.hasStaticState()) addInitialize();
        if (info.inheritsIdentityHash()) addHashCode();
        super.visitEnd();
    }

    private void addInitialize() {
        var method = super.visitMethod(HIDDEN_STATIC, INITIALIZE, "()V", null, null);
        method.visitCode();
        for (var field : info.fields()) {
            if (!field.isStaticState()) continue;
            if (field.constant() == null) Instructions.pushZero(method, field.descriptor());
            else method.visitLdcInsn(field.constant());
            method.visitFieldInsn(
                    Opcodes.PUTSTATIC, info.staticsHolder(), field.name(), field.descriptor());
        }
        Instructions.initialize(method, info.superInitializationId());
        if (info.hasStaticInitializer())
            method.visitMethodInsn(
                    Opcodes.INVOKESTATIC,
                    info.name(),
                    STATIC_INITIALIZER,
                    "()V",
                    info.isInterface());
        finish(method, Opcodes.RETURN);
    }

    /// Gives instances distinct, seeded hashes. Other objects all get the same identity hash.
    private void addHashCode() {
        var method = super.visitMethod(ACC_PUBLIC | ACC_SYNTHETIC, "hashCode", "()I", null, null);
        method.visitCode();
        method.visitVarInsn(Opcodes.ALOAD, 0);
        Instructions.callHook(method, "identityHashCode", "(Ljava/lang/Object;)I");
        finish(method, Opcodes.IRETURN);
    }

    private static void finish(MethodVisitor method, int returnOpcode) {
        method.visitInsn(returnOpcode);
        method.visitMaxs(EXTRA_STACK, 1);
        method.visitEnd();
    }

    private static final class StackGrowth extends MethodVisitor {

        StackGrowth(MethodVisitor next) {
            super(Opcodes.ASM9, next);
        }

        @Override
        public void visitMaxs(int maxStack, int maxLocals) {
            super.visitMaxs(maxStack + EXTRA_STACK, maxLocals);
        }
    }
}
