package hearsay.simulations.launcher.deployment.config;

/// A setting, or a combination of settings, that keeps a deployment from recovering.
///
/// @param isCertain false if the input leaves room for it to be harmless
/// @param text whole sentences, of which the first starts in lower case; never a password
public record Flaw(boolean isCertain, String text) {

    public static Flaw certain(String text) {
        return new Flaw(true, text);
    }

    public static Flaw possible(String text) {
        return new Flaw(false, text);
    }

    /// Returns this flaw for settings that a script may still change.
    public Flaw unlessScriptChangesIt() {
        return possible("unless a script changes the settings, " + text);
    }

    public String sentence() {
        return Character.toUpperCase(text.charAt(0)) + text.substring(1);
    }
}
