package hearsay.simulations.junit;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;

/// Makes a library's class refer to `hearsay.simulations.testkit.fields.Fields` wherever it refers
/// to `sun.misc.Unsafe`, about which JDK 24 and later would warn in the user's tests.
///
/// All names are in the constant pool (JVMS 4.4), to which the rest of a class file refers by
/// index. So only the pool's strings change. The kit cannot use ASM here, because it adds no
/// library to the user's class path.
final class UnsafeRelocator {

    private static final String UNSAFE = "sun.misc.Unsafe";
    private static final String FIELDS = "hearsay.simulations.testkit.fields.Fields";

    private static final int POOL_COUNT_OFFSET = 8;
    private static final int UTF8_TAG = 1;

    /// The bytes that follow the tag of a constant other than a string, indexed by the tag.
    private static final int[] CONSTANT_SIZES = {
        0, 0, 0, 4, 4, 8, 8, 2, 2, 4, 4, 4, 4, 0, 0, 3, 2, 4, 4, 2, 2
    };

    private UnsafeRelocator() {}

    static byte[] relocate(String className, byte[] classFile) {
        if (!className.startsWith("akka.") && !className.startsWith("io.netty.util."))
            return classFile;
        String text = new String(classFile, ISO_8859_1);
        if (!text.contains("Unsafe")) return classFile;

        var input = ByteBuffer.wrap(classFile).position(POOL_COUNT_OFFSET);
        var output = new ByteArrayOutputStream();
        int count = input.getChar();
        output.write(classFile, 0, input.position());
        for (int index = 1; index < count; index++) {
            int tag = input.get();
            int size = tag == UTF8_TAG ? input.getChar() : CONSTANT_SIZES[tag];
            int start = input.position();
            input.position(start + size);
            output.write(tag);
            if (tag == UTF8_TAG) {
                writeRelocated(text.substring(start, start + size), output);
            } else {
                output.write(classFile, start, size);
                if (size == Long.BYTES) index++; // A long or a double takes two indexes.
            }
        }
        output.write(classFile, input.position(), input.remaining());
        return output.toByteArray();
    }

    private static void writeRelocated(String constant, ByteArrayOutputStream output) {
        String relocated =
                !constant.contains("Unsafe")
                        ? constant
                        : constant.replace(UNSAFE, FIELDS)
                                .replace(UNSAFE.replace('.', '/'), FIELDS.replace('.', '/'));
        output.write(relocated.length() >> Byte.SIZE);
        output.write(relocated.length());
        output.writeBytes(relocated.getBytes(ISO_8859_1));
    }
}
