package hearsay.simulations.serve.real;

import hearsay.simulations.hosting.Hosting;
import hearsay.simulations.hosting.Launching;
import hearsay.simulations.launch.NodeCacheRecorder;
import hearsay.simulations.program.Installation;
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
