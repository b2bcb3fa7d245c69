package hearsay.simulations.virtual.jvm;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.virtual.jvm.rewrite.ApplicationLoader;
import hearsay.tiers.ComputeOnly;
import java.io.IOException;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Opcodes;

/// Netty 4.1 is compiled for Java 6, and keeps state in the fields of interfaces.
@EnabledIf("hearsay.simulations.virtual.jvm.VirtualJvm#isSupported")
@ComputeOnly
class OldInterfacesIT {

    private static final String COUNTER = "example/runtime/OldInterfaces$Counter.class";

    /// The offset of the low byte of a class file's major version.
    private static final int VERSION_OFFSET = 7;

    @ParameterizedTest
    @ValueSource(ints = {Opcodes.V1_5, Opcodes.V1_6, Opcodes.V1_7})
    void static_state_of_an_interface_before_java_8_is_fresh_for_each_seed(
            int version, @TempDir Path directory) throws IOException {
        URL old =
                Files.write(directory.resolve("Counter.class"), counterOf(version)).toUri().toURL();
        var loader =
                ApplicationLoader.of(
                        new ClassLoader(getClass().getClassLoader()) {
                            @Override
                            public URL getResource(String name) {
                                return name.equals(COUNTER) ? old : super.getResource(name);
                            }
                        });

        for (long seed = 1; seed <= 2; seed++)
            assertThat(
                            Sandbox.run(
                                    loader,
                                    () -> Topology.SINGLE.start(1),
                                    seed,
                                    "OldInterfaces.countUses",
                                    ""))
                    .isEqualTo(1);
    }

    /// Returns the interface as a compiler for that version writes it: without frames before Java
    /// 7.
    private byte[] counterOf(int version) throws IOException {
        try (var in = getClass().getClassLoader().getResourceAsStream(COUNTER)) {
            var writer = new ClassWriter(0);
            new ClassReader(in)
                    .accept(writer, version < Opcodes.V1_7 ? ClassReader.SKIP_FRAMES : 0);
            byte[] classFile = writer.toByteArray();
            classFile[VERSION_OFFSET] = (byte) version;
            return classFile;
        }
    }
}
