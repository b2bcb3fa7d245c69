package hearsay.simulations.virtual.jvm.rewrite;

import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/// Redirects calls and method references to [ApplicationHooks], and makes loops stoppable.
///
/// These are the JDK methods that cannot be patched because they are native, or must not be because
/// the JDK relies on their real behavior.
final class CallRewriter extends MethodVisitor {

    /// Methods as `owner.name(parameters)`. Each has a hook of the same name, whose first parameter
    /// is the receiver, if any.
    private static final Set<String> REDIRECTED =
            Set.of(
                    "java/lang/System.nanoTime()",
                    "java/lang/System.currentTimeMillis()",
                    "java/lang/System.identityHashCode(Ljava/lang/Object;)",
                    "java/lang/System.getProperty(Ljava/lang/String;)",
                    "java/lang/System.load(Ljava/lang/String;)",
                    "java/lang/System.loadLibrary(Ljava/lang/String;)",
                    "java/lang/Runtime.load(Ljava/lang/String;)",
                    "java/lang/Runtime.loadLibrary(Ljava/lang/String;)",
                    "java/lang/Runtime.availableProcessors()",
                    "java/lang/Runtime.maxMemory()",
                    "java/lang/Runtime.addShutdownHook(Ljava/lang/Thread;)",
                    "java/lang/Thread.holdsLock(Ljava/lang/Object;)",
                    "java/lang/Thread.onSpinWait()",
                    "java/lang/Class.forName(Ljava/lang/String;ZLjava/lang/ClassLoader;)",
                    "java/lang/ref/Cleaner.register(Ljava/lang/Object;Ljava/lang/Runnable;)",
                    "java/lang/management/ManagementFactory.getPlatformMBeanServer()",
                    "java/net/NetworkInterface.getNetworkInterfaces()");

    /// The hooks for the final methods of `Object`, which a call may name through any class.
    private static final Map<String, String> MONITOR_HOOKS =
            Map.of(
                    "wait()V", "waitOn",
                    "wait(J)V", "waitOn",
                    "wait(JI)V", "waitOn",
                    "notify()V", "notifyOne",
                    "notifyAll()V", "notifyAllOf");

    /// The classes of Netty's native transports, in any package since Netty is often shaded.
    private static final Set<String> NATIVE_TRANSPORTS =
            Set.of("Epoll", "KQueue", "IoUring", "IOUring");

    private final Set<Label> earlierLabels = new HashSet<>();

    CallRewriter(MethodVisitor next) {
        super(Opcodes.ASM9, next);
    }

    @Override
    public void visitMethodInsn(
            int opcode, String owner, String name, String descriptor, boolean isInterface) {
        var hook = hookFor(opcode == Opcodes.INVOKESTATIC, owner, name, descriptor);
        if (hook != null) {
            Instructions.callHook(mv, hook.getName(), hook.getDesc());
            return;
        }
        if (name.equals("assertTimeout") && owner.equals("org/junit/jupiter/api/Assertions")) {
            redirectAssertTimeout(Type.getMethodType(descriptor));
            return;
        }
        if (name.equals("ensureAvailability")
                && NATIVE_TRANSPORTS.contains(owner.substring(owner.lastIndexOf('/') + 1)))
            Instructions.callHook(mv, "refuseNativeTransport", "()V");
        super.visitMethodInsn(opcode, owner, name, descriptor, isInterface);
        // This call must stay in place, because it uses the class loader of its caller.
        if (owner.equals("java/lang/Class")
                && (name + descriptor).equals("forName(Ljava/lang/String;)Ljava/lang/Class;")) {
            super.visitInsn(Opcodes.DUP);
            Instructions.callHook(mv, "onFound", "(Ljava/lang/Class;)V");
        }
    }

    /// Maps all overloads, with or without a message and a result, to one hook.
    private void redirectAssertTimeout(Type overload) {
        if (overload.getArgumentTypes().length == 2) super.visitInsn(Opcodes.ACONST_NULL);
        super.visitLdcInsn(overload.getArgumentTypes()[1]);
        Instructions.callHook(
                mv,
                "assertTimeout",
                "(Ljava/time/Duration;Ljava/lang/Object;Ljava/lang/Object;Ljava/lang/Class;)Ljava/lang/Object;");
        if (overload.getReturnType().equals(Type.VOID_TYPE)) super.visitInsn(Opcodes.POP);
    }

    @Override
    public void visitInvokeDynamicInsn(
            String name, String descriptor, Handle bootstrap, Object... arguments) {
        Object[] redirected = arguments.clone();
        for (int i = 0; i < arguments.length; i++) {
            if (!(arguments[i] instanceof Handle method)
                    || method.getTag() < Opcodes.H_INVOKEVIRTUAL) continue;
            boolean isStatic = method.getTag() == Opcodes.H_INVOKESTATIC;
            var hook = hookFor(isStatic, method.getOwner(), method.getName(), method.getDesc());
            if (hook == null) continue;
            redirected[i] = hook;
            // A captured receiver must have exactly the type of a static method's parameter.
            if (!isStatic && !descriptor.startsWith("()")) {
                String receiver = hook.getDesc().substring(0, hook.getDesc().indexOf(';') + 1);
                descriptor = receiver + descriptor.substring(descriptor.indexOf(')'));
            }
        }
        super.visitInvokeDynamicInsn(name, descriptor, bootstrap, redirected);
    }

    @Override
    public void visitLabel(Label label) {
        earlierLabels.add(label);
        super.visitLabel(label);
    }

    @Override
    public void visitJumpInsn(int opcode, Label target) {
        if (earlierLabels.contains(target)) Instructions.callHook(mv, "onLoop", "()V");
        super.visitJumpInsn(opcode, target);
    }

    private static @Nullable Handle hookFor(
            boolean isStatic, String owner, String name, String descriptor) {
        String monitorHook = isStatic ? null : MONITOR_HOOKS.get(name + descriptor);
        if (monitorHook != null)
            return hook(monitorHook, withReceiver("java/lang/Object", descriptor));
        if (!owner.startsWith("java/")) return null;
        String parameters = descriptor.substring(0, descriptor.indexOf(')') + 1);
        if (!REDIRECTED.contains(owner + "." + name + parameters)) return null;
        return hook(name, isStatic ? descriptor : withReceiver(owner, descriptor));
    }

    private static String withReceiver(String receiver, String descriptor) {
        return "(L" + receiver + ";" + descriptor.substring(1);
    }

    private static Handle hook(String name, String descriptor) {
        return new Handle(Opcodes.H_INVOKESTATIC, Instructions.HOOKS, name, descriptor, false);
    }
}
