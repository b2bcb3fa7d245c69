package hearsay.simulations.explain.read;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Reads the logo that a server may print in place of the line with its port.
final class StartupLogo {

    private static final Pattern FIELD = Pattern.compile("\\b(Port|PID): (\\d{1,9})\\s*$");
    private static final Pattern CAPTION =
            Pattern.compile(
                    "(?:Running in [a-z ]{1,12} mode|\\(\\w+/\\d\\) \\d\\d bit|https?://(?:redis|valkey)\\.io|  Redis (?:Open Source|Community Edition))\\s*$");

    private String port = "";
    private long pid = -1;

    /// Returns whether a line has some of the logo's text.
    boolean read(String text) {
        Matcher field = FIELD.matcher(text);
        if (!field.find()) return CAPTION.matcher(text).find();
        if (field.group(1).equals("PID")) pid = Long.parseLong(field.group(2));
        // The logos of two servers that start together may be interleaved.
        else port = port.isEmpty() || port.equals(field.group(2)) ? field.group(2) : "";
        return true;
    }

    /// Gives the port to the process that writes the next line, if the logo was its own.
    void applyTo(ProcessLog process) {
        if (process.pid == pid && !port.isEmpty()) process.setPort(port);
        port = "";
        pid = -1;
    }
}
