package hearsay.simulations.virtual.jvm.patch;

import static org.objectweb.asm.Opcodes.ACC_PUBLIC;
import static org.objectweb.asm.Opcodes.ACC_STATIC;
import static org.objectweb.asm.Opcodes.ALOAD;
import static org.objectweb.asm.Opcodes.ILOAD;
import static org.objectweb.asm.Opcodes.INVOKESPECIAL;
import static org.objectweb.asm.Opcodes.INVOKESTATIC;
import static org.objectweb.asm.Opcodes.INVOKEVIRTUAL;
import static org.objectweb.asm.Opcodes.IRETURN;

import hearsay.simulations.virtual.jvm.jdk.JdkInternals;
import hearsay.simulations.virtual.jvm.patch.Patch.CallPatch;
import hearsay.simulations.virtual.jvm.patch.Patch.Subject;
import hearsay.simulations.virtual.jvm.thread.Scheduler;
import java.lang.invoke.MethodHandles;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/// Generates the class through which patched JDK code reaches [JdkHooks], which the boot class
/// loader cannot see.
///
/// ```java
/// abstract class SimulationBridge {                // in java.base
///     static SimulationBridge hooks;               // a subclass that calls JdkHooks
///     abstract Random call$random(Random real);    // one for each hook
///     static Random random(Random real) { return isSimulated() ? hooks.call$random(real) : real; }
/// }
/// ```
///
/// Method handles would be simpler, but linking one uses the very classes that are patched.
final class Bridge {

    static final String NAME = "jdk/internal/misc/SimulationBridge";

    private static final String SUBCLASS = Type.getInternalName(JdkHooks.class) + "Bridge";
    private static final String DESCRIPTOR = "L" + NAME + ";";
    private static final String IS_SIMULATED_THREAD = "(Ljava/lang/Object;)Z";

    /// The descriptor of each hook, by name.
    private static final Map<String, String> HOOKS =
            Arrays.stream(JdkHooks.class.getDeclaredMethods())
                    .filter(method -> !Modifier.isPrivate(method.getModifiers()))
                    .collect(
                            Collectors.toMap(
                                    method -> method.getName(), Type::getMethodDescriptor));

    private Bridge() {}

    static void define(List<Patch> patches) throws ReflectiveOperationException {
        var bridge = JdkInternals.defineInJavaBase(bridgeClass(patches));
        var subclass = MethodHandles.lookup().defineClass(subclass());
        bridge.getField("hooks").set(null, subclass.getConstructor().newInstance());
    }

    static Type hookType(String hook) {
        return Type.getMethodType(Objects.requireNonNull(HOOKS.get(hook), hook));
    }

    /// Emits a call of a hook that happens only if the caller is simulated. Otherwise the call
    /// returns its argument, if it has a result.
    static void callIfSimulated(MethodVisitor method, String hook) {
        method.visitMethodInsn(INVOKESTATIC, NAME, hook, hookType(hook).getDescriptor(), false);
    }

    static void callWithLocalsIfSimulated(MethodVisitor method, String hook) {
        load(method, hookType(hook), 0);
        callIfSimulated(method, hook);
    }

    /// Emits a call of a hook with the first local variables as its arguments.
    static void callWithLocals(MethodVisitor method, String hook) {
        call(method, hook, 0);
    }

    /// Emits a test of whether the caller, or the thread in a local variable, is simulated.
    static void testSubject(MethodVisitor method, Subject subject, int variable) {
        if (subject == Subject.ARGUMENT) method.visitVarInsn(ALOAD, variable);
        else
            method.visitMethodInsn(
                    INVOKESTATIC,
                    "java/lang/Thread",
                    "currentThread",
                    "()Ljava/lang/Thread;",
                    false);
        method.visitMethodInsn(INVOKESTATIC, NAME, "isSimulated", IS_SIMULATED_THREAD, false);
    }

    /// Emits the replacement for a redirected call.
    static void redirect(MethodVisitor method, CallPatch patch) {
        method.visitMethodInsn(INVOKESTATIC, NAME, redirectName(patch), operands(patch), false);
    }

    private static byte[] bridgeClass(List<Patch> patches) {
        var writer = newClass(NAME, Opcodes.ACC_ABSTRACT, "java/lang/Object");
        writer.visitField(ACC_PUBLIC | ACC_STATIC, "hooks", DESCRIPTOR, null, null);
        addIsSimulated(writer);
        HOOKS.forEach((hook, descriptor) -> {
            writer.visitMethod(
                    ACC_PUBLIC | Opcodes.ACC_ABSTRACT,
                    "call$".concat(hook),
                    descriptor,
                    null,
                    null);
            addConditionalCall(writer, hook);
        });
        var redirects = new HashSet<String>();
        for (var patch : patches)
            if (patch instanceof CallPatch call && redirects.add(redirectName(call)))
                addRedirect(writer, call);
        return writer.toByteArray();
    }

    private static void addIsSimulated(ClassWriter writer) {
        var method = newStaticMethod(writer, "isSimulated", IS_SIMULATED_THREAD);
        var isReal = new Label();
        method.visitVarInsn(ALOAD, 0);
        method.visitJumpInsn(Opcodes.IFNULL, isReal);
        method.visitVarInsn(ALOAD, 0);
        method.visitTypeInsn(Opcodes.CHECKCAST, "java/lang/Thread");
        method.visitMethodInsn(INVOKEVIRTUAL, "java/lang/Thread", "threadId", "()J", false);
        method.visitLdcInsn(Scheduler.FIRST_THREAD_ID);
        method.visitInsn(Opcodes.LCMP);
        method.visitJumpInsn(Opcodes.IFLT, isReal);
        method.visitInsn(Opcodes.ICONST_1);
        method.visitInsn(IRETURN);
        land(method, isReal);
        method.visitInsn(Opcodes.ICONST_0);
        finish(method, Type.BOOLEAN_TYPE);
    }

    private static void addConditionalCall(ClassWriter writer, String hook) {
        var type = hookType(hook);
        var result = type.getReturnType();
        boolean isFilter = Arrays.equals(type.getArgumentTypes(), new Type[] {result});
        if (!isFilter && !result.equals(Type.VOID_TYPE)) return;
        var method = newStaticMethod(writer, hook, type.getDescriptor());
        returnHookIfSimulated(method, hook, Subject.CALLER, 0);
        if (isFilter) load(method, type, 0);
        finish(method, result);
    }

    private static void addRedirect(ClassWriter writer, CallPatch patch) {
        var type = Type.getMethodType(operands(patch));
        var method = newStaticMethod(writer, redirectName(patch), type.getDescriptor());
        int firstArgument = argumentSlots(type) - argumentSlots(hookType(patch.hook()));
        returnHookIfSimulated(method, patch.hook(), patch.subject(), firstArgument);
        load(method, type, 0);
        method.visitMethodInsn(
                patch.isStatic() ? INVOKESTATIC : INVOKEVIRTUAL,
                patch.owner(),
                patch.name(),
                patch.descriptor(),
                false);
        finish(method, type.getReturnType());
    }

    private static void returnHookIfSimulated(
            MethodVisitor method, String hook, Subject subject, int firstVariable) {
        var isReal = new Label();
        testSubject(method, subject, firstVariable);
        method.visitJumpInsn(Opcodes.IFEQ, isReal);
        call(method, hook, firstVariable);
        method.visitInsn(hookType(hook).getReturnType().getOpcode(IRETURN));
        land(method, isReal);
    }

    private static byte[] subclass() {
        var writer = newClass(SUBCLASS, Opcodes.ACC_FINAL, NAME);
        String hooksClass = Type.getInternalName(JdkHooks.class);
        HOOKS.forEach((hook, descriptor) -> {
            var method =
                    writer.visitMethod(ACC_PUBLIC, "call$".concat(hook), descriptor, null, null);
            method.visitCode();
            load(method, hookType(hook), 1);
            method.visitMethodInsn(INVOKESTATIC, hooksClass, hook, descriptor, false);
            finish(method, hookType(hook).getReturnType());
        });
        return writer.toByteArray();
    }

    private static void call(MethodVisitor method, String hook, int firstVariable) {
        var type = hookType(hook);
        method.visitFieldInsn(Opcodes.GETSTATIC, NAME, "hooks", DESCRIPTOR);
        load(method, type, firstVariable);
        method.visitMethodInsn(
                INVOKEVIRTUAL, NAME, "call$".concat(hook), type.getDescriptor(), false);
    }

    private static String redirectName(CallPatch patch) {
        return "redirect$".concat(patch.hook());
    }

    /// Returns the descriptor of a static method that takes the same operands as the call.
    private static String operands(CallPatch patch) {
        return patch.isStatic()
                ? patch.descriptor()
                : "(L".concat(patch.owner()).concat(";").concat(patch.descriptor().substring(1));
    }

    private static int argumentSlots(Type method) {
        return Arrays.stream(method.getArgumentTypes()).mapToInt(Type::getSize).sum();
    }

    private static void load(MethodVisitor method, Type signature, int firstVariable) {
        int variable = firstVariable;
        for (var parameter : signature.getArgumentTypes()) {
            method.visitVarInsn(parameter.getOpcode(ILOAD), variable);
            variable += parameter.getSize();
        }
    }

    /// Emits the target of a jump that has left the stack and the local variables unchanged.
    static void land(MethodVisitor method, Label target) {
        method.visitLabel(target);
        method.visitFrame(Opcodes.F_SAME, 0, null, 0, null);
        // The next instruction may have a frame of its own.
        method.visitInsn(Opcodes.NOP);
    }

    private static ClassWriter newClass(String name, int access, String superName) {
        var writer = new ClassWriter(ClassWriter.COMPUTE_MAXS);
        writer.visit(Opcodes.V21, ACC_PUBLIC | access, name, null, superName, null);
        var constructor = writer.visitMethod(ACC_PUBLIC, "<init>", "()V", null, null);
        constructor.visitCode();
        constructor.visitVarInsn(ALOAD, 0);
        constructor.visitMethodInsn(INVOKESPECIAL, superName, "<init>", "()V", false);
        finish(constructor, Type.VOID_TYPE);
        return writer;
    }

    private static MethodVisitor newStaticMethod(
            ClassWriter writer, String name, String descriptor) {
        var method = writer.visitMethod(ACC_PUBLIC | ACC_STATIC, name, descriptor, null, null);
        method.visitCode();
        return method;
    }

    private static void finish(MethodVisitor method, Type result) {
        method.visitInsn(result.getOpcode(IRETURN));
        method.visitMaxs(0, 0);
        method.visitEnd();
    }
}
