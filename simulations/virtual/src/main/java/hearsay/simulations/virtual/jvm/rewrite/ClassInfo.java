package hearsay.simulations.virtual.jvm.rewrite;

import java.net.URL;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.FieldVisitor;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/// The outline of an application class, which is needed to rewrite the classes that use it. Names
/// are in the JVM's internal form.
final class ClassInfo {

    /// Names the class that holds the static fields of an interface, where they must be final.
    static final String COMPANION_SUFFIX = "$$Statics";

    /// The ID of a class that has no static state.
    static final int NO_ID = -1;

    /// @param constant the initial value in the class file, if any
    record FieldInfo(int access, String name, String descriptor, @Nullable Object constant) {

        boolean isStatic() {
            return (access & Opcodes.ACC_STATIC) != 0;
        }

        /// Returns whether the field is static and not a compile-time constant.
        boolean isStaticState() {
            return isStatic() && (constant == null || (access & Opcodes.ACC_FINAL) == 0);
        }
    }

    private final ApplicationLoader loader;
    private final @Nullable URL location;
    private final String name;
    private final @Nullable String superName;
    private final List<String> interfaces;
    private final int access;
    private final List<FieldInfo> fields = new ArrayList<>();
    private boolean hasStaticInitializer;
    private boolean declaresHashCode;
    private int id = NO_ID;

    private ClassInfo(ClassReader reader, @Nullable URL location, ApplicationLoader loader) {
        this.loader = loader;
        this.location = location;
        name = reader.getClassName();
        superName = reader.getSuperName();
        interfaces = List.of(reader.getInterfaces());
        access = reader.getAccess();
    }

    static ClassInfo parse(ClassReader reader, @Nullable URL location, ApplicationLoader loader) {
        var info = outline(reader, location, loader);
        if (info.hasState()) info.id = StaticState.register(info);
        return info;
    }

    static boolean declaresStaticState(ClassReader reader, ApplicationLoader loader) {
        return outline(reader, null, loader).hasState();
    }

    private static ClassInfo outline(
            ClassReader reader, @Nullable URL location, ApplicationLoader loader) {
        var info = new ClassInfo(reader, location, loader);
        reader.accept(info.new MemberCollector(), ClassReader.SKIP_CODE | ClassReader.SKIP_DEBUG);
        return info;
    }

    private boolean hasState() {
        return hasStaticInitializer || fields.stream().anyMatch(FieldInfo::isStaticState);
    }

    static String ownerOfCompanion(String companion) {
        return companion.substring(0, companion.length() - COMPANION_SUFFIX.length());
    }

    ApplicationLoader loader() {
        return loader;
    }

    /// Returns the class file; null if the class was generated at run time.
    @Nullable URL location() {
        return location;
    }

    String name() {
        return name;
    }

    @Nullable String superName() {
        return superName;
    }

    List<FieldInfo> fields() {
        return fields;
    }

    boolean isInterface() {
        return (access & Opcodes.ACC_INTERFACE) != 0;
    }

    /// Returns whether this is an enum, or the body of an enum's constant.
    boolean isEnum() {
        return (access & Opcodes.ACC_ENUM) != 0;
    }

    boolean hasStaticInitializer() {
        return hasStaticInitializer;
    }

    boolean hasStaticState() {
        return id != NO_ID;
    }

    /// Returns whether instances would use the identity hash, with no class in between to ask.
    boolean inheritsIdentityHash() {
        return !isInterface() && !declaresHashCode && "java/lang/Object".equals(superName);
    }

    /// Returns the class in which the static fields are stored.
    String staticsHolder() {
        return isInterface() ? name + COMPANION_SUFFIX : name;
    }

    /// Returns the ID of the nearest class with static state, this one or a superclass; or
    /// [#NO_ID].
    int initializationId() {
        return hasStaticState() ? id : superInitializationId();
    }

    int superInitializationId() {
        var superclass = loader.info(superName);
        return superclass == null ? NO_ID : superclass.initializationId();
    }

    /// Returns the application class that declares a field, searching as the JVM does (JVMS
    /// 5.4.3.2); null if there is none.
    @Nullable ClassInfo resolveField(String fieldName, String descriptor) {
        if (field(fieldName, descriptor) != null) return this;
        var supertypes = new ArrayList<@Nullable String>(interfaces);
        supertypes.add(superName);
        for (String supertype : supertypes) {
            var info = loader.info(supertype);
            var found = info == null ? null : info.resolveField(fieldName, descriptor);
            if (found != null) return found;
        }
        return null;
    }

    /// Returns whether a field of this class is reset for each simulation.
    boolean resets(String fieldName, String descriptor) {
        var field = field(fieldName, descriptor);
        return hasStaticState() && field != null && field.isStaticState();
    }

    private @Nullable FieldInfo field(String fieldName, String descriptor) {
        for (var field : fields)
            if (field.name().equals(fieldName) && field.descriptor().equals(descriptor))
                return field;
        return null;
    }

    private final class MemberCollector extends ClassVisitor {

        MemberCollector() {
            super(Opcodes.ASM9);
        }

        @Override
        public @Nullable FieldVisitor visitField(
                int flags,
                String fieldName,
                String descriptor,
                @Nullable String signature,
                @Nullable Object value) {
            fields.add(new FieldInfo(flags, fieldName, descriptor, value));
            return null;
        }

        @Override
        public @Nullable MethodVisitor visitMethod(
                int flags,
                String method,
                String descriptor,
                @Nullable String signature,
                String @Nullable [] exceptions) {
            if (method.equals("<clinit>")) hasStaticInitializer = true;
            if (method.equals("hashCode") && descriptor.equals("()I")) declaresHashCode = true;
            return null;
        }
    }
}
