package hearsay.simulations.serve.real;

import hearsay.simulations.launcher.command.NodeCacheRecorder;
import hearsay.simulations.launcher.program.Installation;
import hearsay.simulations.testkit.hosting.Hosting;
import hearsay.simulations.testkit.hosting.Launching;
import java.nio.file.Path;

/// The launcher, as the Java test kit loads it.
public final class KitLaunching implements Launching {
    private volatile boolean ownsCaches;

    @Override
    public void useJarsIn(Path directory) {
        Installation.use(directory);
        ownsCaches = true;
    }

    @Override
    public Hosting onJvms(int count, boolean overAkka) {
        if (ownsCaches) NodeCacheRecorder.recordIfMissing(overAkka);
        return RealHosting.onJvms(count, overAkka);
    }

    @Override
    public Hosting onServer(String program) {
        return RealHosting.find(program);
    }
}
