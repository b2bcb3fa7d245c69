package hearsay.simulations.explain.read;

import java.util.regex.Pattern;

/// Makes text from a log safe to print.
public final class Printable {

    private static final int MAX_LENGTH = 300;
    private static final Pattern CONTROL = Pattern.compile("[\\p{Cc}\\p{Cf}\\p{Zl}\\p{Zp}]");

    /// Matches what precedes a password, and then the password.
    private static final Pattern SECRET =
            Pattern.compile(
                    "((?i:requirepass|masterauth|primaryauth|[\\w-]{0,20}-pass|password(?=[=:]))['\"]?[ =:]+|'(?i:auth)' |(?<!to |ERR )\\bAUTH (?!<)|://[^\\s:/@]*:(?=[^\\s/]*@)| >(?=[^\\s>])).*");

    private Printable() {}

    /// Replaces control and formatting characters, hides all from a password on, and shortens a
    /// long text.
    public static String of(String text) {
        String safe = SECRET.matcher(text).replaceFirst("$1(redacted)");
        String start = safe.length() > MAX_LENGTH ? safe.substring(0, MAX_LENGTH) + "..." : safe;
        return CONTROL.matcher(start).replaceAll("?");
    }
}
