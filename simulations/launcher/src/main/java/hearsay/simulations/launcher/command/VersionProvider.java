package hearsay.simulations.launcher.command;

import hearsay.node.config.RedisConf;
import hearsay.simulations.console.ProgramVersion;
import picocli.CommandLine.IVersionProvider;

/// Provides the Hearsay and JDK versions, for bug reports.
public final class VersionProvider implements IVersionProvider {

    @Override
    public String[] getVersion() {
        return new String[] {
            "Hearsay %s, modelled on Redis %s"
                    .formatted(ProgramVersion.fullVersion(), RedisConf.REDIS_VERSION),
            "JDK %s in %s".formatted(Runtime.version(), System.getProperty("java.home"))
        };
    }
}
