package hearsay.simulations.simulator.load.usercode;

import hearsay.simulations.simulator.world.JdkShims;
import java.util.Set;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Handle;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/// Rewrites a class file so that its JDK calls for time, randomness and sleeping go to [JdkShims].
final class JdkCallRewriter extends ClassVisitor {

    private static final Set<String> REPLACED_METHODS =
            Set.of(
                    "java/lang/System.currentTimeMillis()J",
                    "java/lang/System.nanoTime()J",
                    "java/lang/Thread.sleep(J)V",
                    "java/lang/Thread.sleep(Ljava/time/Duration;)V",
                    "java/lang/Math.random()D",
                    "java/time/Instant.now()Ljava/time/Instant;",
                    "java/time/Clock.systemUTC()Ljava/time/Clock;",
                    "java/time/Clock.systemDefaultZone()Ljava/time/Clock;",
                    "java/util/UUID.randomUUID()Ljava/util/UUID;");

    private static final String SHIMS = Type.getInternalName(JdkShims.class);

    private boolean isChanged;

    private JdkCallRewriter(ClassWriter writer) {
        super(Opcodes.ASM9, writer);
    }

    /// @param file a class file
    /// @return the same array if it contains no such call
    /// @throws IllegalArgumentException if ASM cannot read the file
    static byte[] rewrite(byte[] file) {
        var writer = new ClassWriter(0);
        var rewriter = new JdkCallRewriter(writer);
        new ClassReader(file).accept(rewriter, 0);
        return rewriter.isChanged ? writer.toByteArray() : file;
    }

    @Override
    public MethodVisitor visitMethod(
            int access, String name, String descriptor, String signature, String[] exceptions) {
        return new CallRedirector(
                super.visitMethod(access, name, descriptor, signature, exceptions));
    }

    private final class CallRedirector extends MethodVisitor {

        CallRedirector(MethodVisitor writer) {
            super(Opcodes.ASM9, writer);
        }

        @Override
        public void visitMethodInsn(
                int opcode, String owner, String name, String descriptor, boolean isInterface) {
            if (shouldReplace(owner, name, descriptor))
                super.visitMethodInsn(opcode, SHIMS, name, descriptor, false);
            else super.visitMethodInsn(opcode, owner, name, descriptor, isInterface);
        }

        /// Redirects method references, such as `System::nanoTime`.
        @Override
        public void visitInvokeDynamicInsn(
                String name, String descriptor, Handle bootstrap, Object... arguments) {
            for (int i = 0; i < arguments.length; i++)
                if (arguments[i] instanceof Handle method
                        && shouldReplace(method.getOwner(), method.getName(), method.getDesc()))
                    arguments[i] =
                            new Handle(
                                    method.getTag(),
                                    SHIMS,
                                    method.getName(),
                                    method.getDesc(),
                                    false);
            super.visitInvokeDynamicInsn(name, descriptor, bootstrap, arguments);
        }

        private boolean shouldReplace(String owner, String name, String descriptor) {
            boolean isReplaced = REPLACED_METHODS.contains(owner + "." + name + descriptor);
            isChanged |= isReplaced;
            return isReplaced;
        }
    }
}
