package hearsay.simulations;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/// `"%d".formatted(7)` is `۷` where people speak Persian, and `"INFO".toLowerCase()` is `ınfo` in
/// Turkey. Clients, configuration files and hashes of seeds want the same everywhere.
@DisplayName("The language of the JVM")
class LanguageOfTheJvmTest {

    /// What [java.util.Formatter] writes as the language has it; `%s` and `%x` are not among them.
    private static final Pattern LOCALIZED =
            Pattern.compile("%(\\d+\\$)?[-#+ 0,(]*\\d*(\\.\\d+)?[deEfgGtTSX]");

    private static final String LOCALE = "Ljava/util/Locale;";

    private static final Set<String> CASES =
            Set.of("toLowerCase()Ljava/lang/String;", "toUpperCase()Ljava/lang/String;");

    /// One class of each house.
    private static final List<Class<?>> HOUSES =
            List.of(
                    hearsay.gossip.member.Member.class,
                    hearsay.node.Main.class,
                    hearsay.client.connection.Connection.class,
                    hearsay.sentinel.Main.class,
                    hearsay.simulations.junit.Redis.class);

    @Test
    void changes_no_number_and_no_word() throws Exception {
        var found = new ArrayList<String>();
        for (var house : HOUSES) {
            var place = Path.of(house.getProtectionDomain().getCodeSource().getLocation().toURI());
            if (Files.isDirectory(place)) {
                search(place, found);
            } else {
                try (var jar = FileSystems.newFileSystem(place)) {
                    search(jar.getPath("/"), found);
                }
            }
        }
        assertThat(found)
                .as("write %%s, or name Locale.ROOT where a width or a fraction is needed")
                .isEmpty();
    }

    private static void search(Path folder, List<String> found) throws IOException {
        try (var files = Files.walk(folder)) {
            var classes = files.filter(file -> file.toString().endsWith(".class")).toList();
            assertThat(classes).isNotEmpty();
            for (var file : classes) {
                var read = new ClassReader(Files.readAllBytes(file));
                read.accept(new Search(read.getClassName(), found), ClassReader.SKIP_FRAMES);
            }
        }
    }

    private static final class Search extends ClassVisitor {

        private final String name;
        private final List<String> found;

        Search(String name, List<String> found) {
            super(Opcodes.ASM9);
            this.name = name;
            this.found = found;
        }

        @Override
        public MethodVisitor visitMethod(
                int access, String method, String type, String signature, String[] exceptions) {
            return new SearchOfMethod(name + "." + method, found);
        }
    }

    /// A format stands right before the array of what is to be formatted, and its locale, if there
    /// is one, somewhere before the format, and has not gone elsewhere.
    private static final class SearchOfMethod extends MethodVisitor {

        private final String name;
        private final List<String> found;
        private boolean hasLocale;
        private String format = "";

        SearchOfMethod(String name, List<String> found) {
            super(Opcodes.ASM9);
            this.name = name;
            this.found = found;
        }

        @Override
        public void visitFieldInsn(int opcode, String owner, String field, String type) {
            format = "";
            hasLocale |= type.equals(LOCALE);
        }

        @Override
        public void visitLdcInsn(Object value) {
            format = value instanceof String text && !hasLocale ? text : "";
        }

        @Override
        public void visitTypeInsn(int opcode, String type) {
            boolean formats = opcode == Opcodes.ANEWARRAY && type.equals("java/lang/Object");
            if (formats && LOCALIZED.matcher(format.replace("%%", "")).find())
                found.add(name + ": " + format);
            format = "";
            hasLocale &= !formats;
        }

        @Override
        public void visitMethodInsn(
                int opcode, String owner, String method, String type, boolean isInterface) {
            if (owner.equals("java/lang/String") && CASES.contains(method + type))
                found.add(name + ": " + method + "()");
            format = "";
            hasLocale &= !type.contains(LOCALE);
        }
    }
}
