package hearsay.simulations.testkit.group;

import java.util.HexFormat;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.regex.Pattern;

/// The user as which the test kit authenticates to its nodes: for the test's `call`, for replicas
/// and for Sentinels.
///
/// The kit cannot know which of a test's users has full permissions, so if the test declares any
/// users it adds its own, with a random password.
///
/// @param name the user name; empty for the default user
/// @param password the password; empty for none
public record KitUser(String name, String password) {

    public static final KitUser NONE = new KitUser("", "");

    private static final String NAME = "hearsay-testkit";
    private static final int PASSWORD_BYTES = 16;

    private static final Pattern USER_PATTERN = Pattern.compile("(?im)^[\\s\"']*user[\\s\"']");
    private static final Pattern REQUIREPASS_PATTERN =
            Pattern.compile("(?im)^\\s*requirepass\\s+(\\S.*?)\\s*$");

    /// @param redisConf the test's redis.conf lines, including user declarations
    /// @param random generates the password
    public static KitUser of(List<String> redisConf, RandomGenerator random) {
        var text = String.join("\n", redisConf);
        if (!USER_PATTERN.matcher(text).find()) return defaultUserOf(redisConf);
        var secret = new byte[PASSWORD_BYTES];
        random.nextBytes(secret);
        return new KitUser(NAME, HexFormat.of().formatHex(secret));
    }

    /// Returns the default user, with the password of `requirepass` if the lines have one.
    public static KitUser defaultUserOf(List<String> redisConf) {
        return new KitUser("", findRequirepass(String.join("\n", redisConf)));
    }

    /// Returns the `requirepass` value as written in the file, including quotes, or an empty
    /// string.
    private static String findRequirepass(String redisConf) {
        var password = "";
        var matcher = REQUIREPASS_PATTERN.matcher(redisConf);
        while (matcher.find()) password = matcher.group(1);
        return password;
    }

    /// Returns the redis.conf directives that declare this user and make replicas authenticate as
    /// it.
    public String directives() {
        if (password.isEmpty()) return "";
        var authDirective = "masterauth " + password + "\n";
        if (name.isEmpty()) return authDirective;
        return "user "
                + name
                + " on >"
                + password
                + " ~* &* +@all\nmasteruser "
                + name
                + "\n"
                + authDirective;
    }

    /// Returns the sentinel.conf directives that make a Sentinel authenticate as this user.
    public String directives(String masterName) {
        if (password.isEmpty()) return "";
        var authDirective = "sentinel auth-pass " + masterName + " " + password + "\n";
        if (name.isEmpty()) return authDirective;
        return "sentinel auth-user " + masterName + " " + name + "\n" + authDirective;
    }

    /// Returns the MIGRATE arguments that authenticate as this user.
    public List<String> migrateAuthArgs() {
        if (password.isEmpty()) return List.of();
        return name.isEmpty() ? List.of("AUTH", password) : List.of("AUTH2", name, password);
    }

    /// Omits the password.
    @Override
    public String toString() {
        return name.isEmpty() ? "default" : name;
    }
}
