package hearsay.simulations.review.manifest;

import hearsay.simulations.review.shell.ProgramResult;
import hearsay.simulations.review.shell.ScriptHost;
import hearsay.simulations.review.shell.Shell;
import hearsay.simulations.review.shell.UnknownText;
import hearsay.simulations.review.shell.UnsupportedScriptException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// A running container, as a script sees it. Subclasses supply the programs that involve Redis.
abstract class ContainerHost implements ScriptHost {

    private final Container container;
    private final Set<String> touchedFiles = new HashSet<>();
    private long elapsedMillis;

    ContainerHost(Container container) {
        this.container = container;
    }

    /// @return the exit status
    final int execute(List<String> command) {
        elapsedMillis = 0;
        return Shell.run(command, container.environment(), this);
    }

    /// Returns the time for which the current command has slept.
    final long elapsedMillis() {
        return elapsedMillis;
    }

    abstract ProgramResult runOther(List<String> arguments, Map<String, String> environment);

    @Override
    public final ProgramResult run(List<String> arguments, Map<String, String> environment) {
        return String.join(" ", arguments).matches("hostname( -[ifs])?")
                ? ProgramResult.success(Container.SELF + "\n")
                : runOther(arguments, environment);
    }

    @Override
    public final @Nullable String inheritedVariable(String name) {
        return container.hasUnknownVariables() ? UnknownText.VALUE : null;
    }

    @Override
    public final String readFile(String path) {
        return container.readFile(path);
    }

    /// Only `/tmp` is known to start empty. Other files may come from the image or a volume.
    @Override
    public final boolean fileExists(String path) {
        if (touchedFiles.contains(path)) return true;
        if (isTemporary(path)) return false;
        container.readFile(path);
        return true;
    }

    @Override
    public final void touch(String path) {
        if (!isTemporary(path)) throw UnsupportedScriptException.uses("touch " + path);
        touchedFiles.add(path);
    }

    @Override
    public final void sleep(long millis) {
        elapsedMillis += millis;
    }

    private boolean isTemporary(String path) {
        Container.VolumeKind volume = container.volumeOf(path);
        return path.startsWith("/tmp/")
                && (volume == Container.VolumeKind.EPHEMERAL || volume == Container.VolumeKind.NONE);
    }
}
