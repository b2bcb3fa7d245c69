package hearsay.node.machine;

import com.sun.management.HotSpotDiagnosticMXBean;
import java.lang.management.ManagementFactory;

/// Queries the options of the running JVM.
public final class JvmOptions {

    private JvmOptions() {}

    /// Returns whether object headers take 8 bytes instead of 12.
    public static boolean hasCompactHeaders() {
        return isEnabled("UseCompactObjectHeaders");
    }

    /// Returns whether a boolean option is enabled; false if this JVM does not know the option.
    static boolean isEnabled(String name) {
        try {
            var jvm = ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
            return jvm != null && jvm.getVMOption(name).getValue().equals("true");
        } catch (IllegalArgumentException _) {
            return false;
        }
    }
}
