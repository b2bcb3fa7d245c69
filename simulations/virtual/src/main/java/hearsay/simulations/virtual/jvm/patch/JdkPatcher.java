package hearsay.simulations.virtual.jvm.patch;

import hearsay.simulations.virtual.jvm.jdk.Agent;
import hearsay.simulations.virtual.jvm.jdk.IdentityHashes;
import hearsay.simulations.virtual.jvm.rewrite.ApplicationLoader;
import hearsay.simulations.virtual.jvm.rewrite.GeneratedClasses;
import hearsay.simulations.virtual.jvm.thread.CaughtAssertions;
import hearsay.simulations.virtual.jvm.thread.JdkState;
import hearsay.simulations.virtual.jvm.thread.Monitors;
import hearsay.simulations.virtual.jvm.thread.Scheduler;
import hearsay.simulations.virtual.jvm.thread.SharedLocks;
import hearsay.simulations.virtual.jvm.thread.SimulatedThread;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.UnmodifiableClassException;
import java.security.ProtectionDomain;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/// Applies [JdkPatches] to the running JVM.
public final class JdkPatcher implements ClassFileTransformer {

    /// The classes that hooks use in the middle of class loading, where loading them would recurse.
    private static final List<Class<?>> PRELOADED =
            List.of(
                    JdkHooks.class,
                    Scheduler.class,
                    SimulatedThread.class,
                    Monitors.class,
                    SharedLocks.class,
                    CaughtAssertions.class,
                    ApplicationLoader.class,
                    GeneratedClasses.class,
                    JdkState.class);

    private static boolean isInstalled;
    private static @Nullable IllegalStateException installFailure;

    private final List<Patch> appliedPatches = new ArrayList<>();
    private volatile @Nullable Throwable transformFailure;

    private JdkPatcher() {}

    /// Patches the JDK, unless that has been done.
    ///
    /// @throws IllegalStateException if this JVM is not supported
    public static synchronized void install() {
        if (installFailure != null) throw installFailure;
        if (isInstalled) return;
        // First, so that its message is not wrapped in the error of a static initializer.
        var _ = Agent.instrumentation();
        try {
            new JdkPatcher().patchJdk();
            isInstalled = true;
        } catch (ReflectiveOperationException
                | UnmodifiableClassException
                | RuntimeException
                | LinkageError e) {
            var cause = e instanceof ExceptionInInitializerError ? e.getCause() : e;
            installFailure =
                    new IllegalStateException(
                            "This build of the JDK (%s %s) cannot run client libraries in virtual time; Temurin 25 can. The cause: %s"
                                    .formatted(
                                            System.getProperty("java.vendor"),
                                            Runtime.version(),
                                            cause),
                            e);
            throw installFailure;
        }
    }

    private void patchJdk() throws ReflectiveOperationException, UnmodifiableClassException {
        IdentityHashes.verify();
        Bridge.define(JdkPatches.ALL);
        for (var type : PRELOADED) Class.forName(type.getName(), true, type.getClassLoader());
        for (var patch : JdkPatches.ALL)
            if (patch.isForOneClass()) Class.forName(patch.target().replace('/', '.'), false, null);

        var instrumentation = Agent.instrumentation();
        // The transformer is not called for classes that it loads itself, so have it load them now.
        byte[] _ = patch(classFileOf("java/lang/Thread"), patchesFor("java/lang/Thread"));
        instrumentation.addTransformer(this, true);
        instrumentation.retransformClasses(
                Arrays.stream(instrumentation.getAllLoadedClasses())
                        .filter(type -> type.getClassLoader() == null)
                        .filter(instrumentation::isModifiableClass)
                        .filter(type -> !patchesFor(type.getName().replace('.', '/')).isEmpty())
                        .toArray(Class<?>[]::new));
        verify();
    }

    /// A patch that silently missed its target would let a thread out of the simulation.
    private synchronized void verify() {
        if (transformFailure != null) throw new IllegalStateException(transformFailure);
        for (var patch : JdkPatches.ALL)
            if (patch.isForOneClass() && !appliedPatches.contains(patch))
                throw new IllegalStateException("nothing matches " + patch);
    }

    @Override
    public byte @Nullable [] transform(
            @Nullable ClassLoader loader,
            @Nullable String className,
            @Nullable Class<?> redefined,
            @Nullable ProtectionDomain domain,
            byte[] classFile) {
        if (loader != null || className == null) return null;
        var patches = patchesFor(className);
        if (patches.isEmpty()) return null;
        try {
            return patch(classFile, patches);
        } catch (RuntimeException | LinkageError e) {
            transformFailure = e; // The JVM would ignore it.
            return null;
        }
    }

    private static List<Patch> patchesFor(String className) {
        var patches = new ArrayList<Patch>();
        for (var patch : JdkPatches.ALL) if (patch.appliesTo(className)) patches.add(patch);
        return patches;
    }

    /// Returns null if nothing has changed.
    private byte @Nullable [] patch(byte[] classFile, List<Patch> patches) {
        var reader = new ClassReader(classFile);
        var writer = new ClassWriter(reader, 0);
        var applied = new ArrayList<Patch>();
        reader.accept(
                new ClassVisitor(Opcodes.ASM9, writer) {
                    @Override
                    public MethodVisitor visitMethod(
                            int access,
                            String name,
                            String descriptor,
                            @Nullable String signature,
                            String @Nullable [] exceptions) {
                        var next =
                                super.visitMethod(access, name, descriptor, signature, exceptions);
                        return new MethodPatcher(next, name.concat(descriptor), patches, applied);
                    }
                },
                0);
        if (applied.isEmpty()) return null;
        synchronized (this) {
            appliedPatches.addAll(applied);
        }
        return writer.toByteArray();
    }

    private static byte[] classFileOf(String className) {
        try (var in = Object.class.getResourceAsStream("/" + className + ".class")) {
            return Objects.requireNonNull(in).readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
