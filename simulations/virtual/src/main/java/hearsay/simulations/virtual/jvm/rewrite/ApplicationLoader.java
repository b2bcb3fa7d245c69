package hearsay.simulations.virtual.jvm.rewrite;

import static java.nio.charset.StandardCharsets.UTF_8;

import hearsay.simulations.virtual.jvm.jdk.Agent;
import hearsay.simulations.virtual.jvm.jdk.IdentityHashes;
import hearsay.simulations.virtual.jvm.thread.Watchdog;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.JarURLConnection;
import java.net.URI;
import java.net.URL;
import java.security.CodeSigner;
import java.security.CodeSource;
import java.security.ProtectionDomain;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Enumeration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.jar.Attributes;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;

/// Loads a rewritten copy of an application's classes and libraries. The JDK, Hearsay and JUnit are
/// shared with the source loader instead.
///
/// One loader serves any number of simulations, because [StaticState] resets its classes. That
/// spares each seed the loading and JIT compilation of thousands of classes.
public final class ApplicationLoader extends ClassLoader {

    private static final List<String> SHARED_PACKAGES =
            List.of("hearsay.", "org.junit.", "org.opentest4j.", "org.jspecify.", "org.jacoco.");

    private static final Set<String> JDK_PACKAGES =
            ModuleLayer.boot().modules().stream()
                    .filter(module -> module.getName().matches("(java|jdk)\\..*"))
                    .flatMap(module -> module.getPackages().stream())
                    .collect(Collectors.toUnmodifiableSet());

    private static final String SERVICES = "META-INF/services/";

    private record Key(ClassLoader source, List<String> applicationPackages) {}

    private static final Map<Key, ApplicationLoader> CACHE = new HashMap<>();

    private final Predicate<String> isShared;
    private final Map<String, Optional<ClassInfo>> infos = new HashMap<>();
    private final Map<String, ProtectionDomain> domains = new HashMap<>();
    private final GeneratedClasses generated = new GeneratedClasses(this);

    /// The number of this loader's own calls of `defineClass` that are in progress.
    private int definitionDepth;

    private volatile boolean isRetired;

    /// @param source provides the class files, the resources and the shared classes
    /// @param isShared selects, by class name, the classes besides the JDK's that are not copied
    /// @throws IllegalStateException if this JVM is not supported
    public ApplicationLoader(ClassLoader source, Predicate<String> isShared) {
        super("simulated", source);
        this.isShared = isShared;
        // Surefire enables assertions on its own loader only, and a seed must not depend on -ea.
        setDefaultAssertionStatus(true);
        var _ = Agent.instrumentation();
    }

    /// Returns the loader for the classes of a source, which is the same for each call until it [is
    /// retired][#isRetired].
    public static ApplicationLoader of(ClassLoader source) {
        return of(source, List.of());
    }

    /// @param applicationPackages prefixes of class names that are copied even though they are part
    ///   of Hearsay
    public static synchronized ApplicationLoader of(
            ClassLoader source, List<String> applicationPackages) {
        var key = new Key(source, new ArrayList<>(applicationPackages));
        Predicate<String> isShared =
                name ->
                        SHARED_PACKAGES.stream().anyMatch(name::startsWith)
                                && key.applicationPackages().stream().noneMatch(name::startsWith);
        CACHE.values().removeIf(ApplicationLoader::isRetired);
        return CACHE.computeIfAbsent(key, _ -> new ApplicationLoader(source, isShared));
    }

    /// Returns whether a simulation has been stopped because it generated a class whose name an
    /// earlier one had taken. It can be repeated with a new loader.
    public boolean isRetired() {
        return isRetired;
    }

    void retire() {
        isRetired = true;
    }

    /// Returns a loader that shares the classes of the given one; null if there is none.
    @SuppressWarnings("ReferenceEquality")
    static synchronized @Nullable ApplicationLoader descendantOf(@Nullable ClassLoader ancestor) {
        for (var loader : CACHE.values())
            for (var each = loader.getParent(); each != null; each = each.getParent())
                if (each == ancestor || ancestor == null) return loader;
        return null;
    }

    public GeneratedClasses generated() {
        return generated;
    }

    /// Returns whether a call of `defineClass` is this loader's own, rather than a library's.
    public boolean isDefining() {
        return definitionDepth > 0;
    }

    @Override
    protected synchronized Class<?> loadClass(String name, boolean resolve)
            throws ClassNotFoundException {
        // The source loader may not see the simulator.
        if (name.equals(ApplicationHooks.class.getName())) return ApplicationHooks.class;
        var loaded = findLoadedClass(name);
        if (loaded != null) return loaded;
        return isShared(name) ? getParent().loadClass(name) : findClass(name);
    }

    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
        Watchdog.recordProgress();
        String internalName = name.replace('.', '/');
        boolean isCompanion = internalName.endsWith(ClassInfo.COMPANION_SUFFIX);
        var info = info(isCompanion ? ClassInfo.ownerOfCompanion(internalName) : internalName);
        URL location = info == null ? null : info.location();
        if (info == null || (location == null && !isCompanion))
            throw new ClassNotFoundException(name);
        if (location == null) return define(name, ClassRewriter.companionOf(info), null);
        byte[] classFile =
                isCompanion
                        ? ClassRewriter.companionOf(info)
                        : ClassRewriter.rewrite(read(location), info, this);
        definePackageOf(name, location);
        return define(name, classFile, domainOf(info.name(), location));
    }

    synchronized Class<?> defineGenerated(ClassReader reader) {
        Watchdog.recordProgress();
        String name = reader.getClassName().replace('/', '.');
        if (info(reader.getClassName()) instanceof ClassInfo known && known.location() != null)
            throw new LinkageError("duplicate class definition for " + name);
        var info = ClassInfo.parse(reader, null, this);
        infos.put(info.name(), Optional.of(info));
        return define(name, ClassRewriter.rewrite(reader, info, this), null);
    }

    private Class<?> define(String name, byte[] classFile, @Nullable ProtectionDomain domain) {
        Class<?> type;
        definitionDepth++;
        try {
            type = defineClass(name, classFile, 0, classFile.length, domain);
        } finally {
            definitionDepth--;
        }
        // A class outlives a simulation, so its hash must not depend on which one asked first.
        int _ = IdentityHashes.assign(type, name.hashCode());
        return type;
    }

    /// Hides shared providers of a copied service, such as Hearsay's binding for SLF4J. They
    /// implement the original interface, so the copy could not use them.
    @Override
    public Enumeration<URL> getResources(String name) throws IOException {
        URL setting = MockitoSettings.find(name);
        if (setting != null) return Collections.enumeration(List.of(setting));
        var resources = super.getResources(name);
        if (!name.startsWith(SERVICES) || isShared(name.substring(SERVICES.length())))
            return resources;
        var usable = new ArrayList<URL>();
        for (URL resource : Collections.list(resources)) {
            try (var in = resource.openStream()) {
                var providers = new String(in.readAllBytes(), UTF_8).lines();
                if (providers.map(String::strip).noneMatch(this::isShared)) usable.add(resource);
            }
        }
        return Collections.enumeration(usable);
    }

    /// Returns whether a class comes from a directory, as a project's own classes do, rather than
    /// from the jar of a library.
    public boolean isUserClass(String name) {
        var info = info(name.replace('.', '/'));
        URL location = info == null ? null : info.location();
        return location != null && location.getProtocol().equals("file");
    }

    /// Returns the outline of a class; null if it is shared or missing.
    synchronized @Nullable ClassInfo info(@Nullable String internalName) {
        if (internalName == null) return null;
        var known = infos.get(internalName);
        if (known == null) {
            URL location =
                    isShared(internalName.replace('/', '.'))
                            ? null
                            : getParent().getResource(internalName + ".class");
            known = Optional.ofNullable(location).map(url -> ClassInfo.parse(read(url), url, this));
            infos.put(internalName, known);
        }
        return known.orElse(null);
    }

    /// Returns whether a class is neither shared nor on the class path, so that it may yet be
    /// generated.
    boolean isUnknown(String internalName) {
        return info(internalName) == null && !isShared(internalName.replace('/', '.'));
    }

    private boolean isShared(String name) {
        return JDK_PACKAGES.contains(packageOf(name)) || isShared.test(name);
    }

    private static ClassReader read(URL location) {
        try (var in = location.openStream()) {
            return new ClassReader(in.readAllBytes());
        } catch (IOException e) {
            throw new UncheckedIOException("Could not read " + location, e);
        }
    }

    /// Defines a package with the versions in its jar's manifest, which libraries send to Redis.
    private void definePackageOf(String className, URL location) {
        String name = packageOf(className);
        if (name.isEmpty() || getDefinedPackage(name) != null) return;
        var attributes = manifestAttributes(location);
        var _ =
                definePackage(
                        name,
                        attributes.getValue(Attributes.Name.SPECIFICATION_TITLE),
                        attributes.getValue(Attributes.Name.SPECIFICATION_VERSION),
                        attributes.getValue(Attributes.Name.SPECIFICATION_VENDOR),
                        attributes.getValue(Attributes.Name.IMPLEMENTATION_TITLE),
                        attributes.getValue(Attributes.Name.IMPLEMENTATION_VERSION),
                        attributes.getValue(Attributes.Name.IMPLEMENTATION_VENDOR),
                        null);
    }

    private static Attributes manifestAttributes(URL location) {
        try {
            var manifest =
                    location.openConnection() instanceof JarURLConnection jar
                            ? jar.getManifest()
                            : null;
            return manifest == null ? new Attributes() : manifest.getMainAttributes();
        } catch (IOException e) {
            throw new UncheckedIOException("Could not read the manifest for " + location, e);
        }
    }

    private ProtectionDomain domainOf(String internalName, URL location) {
        String url = location.toString();
        int jarEnd = url.indexOf("!/");
        String root;
        if (url.startsWith("jar:") && jarEnd > 0) root = url.substring("jar:".length(), jarEnd);
        else {
            root = url;
            for (long depth = internalName.chars().filter(c -> c == '/').count();
                    depth >= 0;
                    depth--) root = root.substring(0, Math.max(0, root.lastIndexOf('/')));
            root += "/";
        }
        return domains.computeIfAbsent(root, this::newDomain);
    }

    private ProtectionDomain newDomain(String root) {
        URL location;
        try {
            location = URI.create(root).toURL();
        } catch (IOException | IllegalArgumentException _) {
            location = null; // The source loader has a URL scheme of its own.
        }
        return new ProtectionDomain(
                new CodeSource(location, (CodeSigner[]) null), null, this, null);
    }

    static String packageOf(String className) {
        return className.substring(0, Math.max(0, className.lastIndexOf('.')));
    }
}
