package hearsay.simulations.clients.load;

import java.util.List;

/// The names that set one client apart from the others on the same servers.
public record Namespace(int number) {

    /// Hash tags of slots 0 and 1.
    private static final List<String> HASH_TAGS = List.of("{06S}", "{Qi}");

    public String user() {
        return "client" + number;
    }

    public String password() {
        return "password" + number;
    }

    /// Returns the user in `ACL SETUSER` syntax.
    public String aclRule() {
        return "%s on >%s ~* &* +@all".formatted(user(), password());
    }

    /// Returns the name of a key, channel or queue in slot 0.
    public String name(String suffix) {
        return name(0, suffix);
    }

    String name(int slot, String suffix) {
        return HASH_TAGS.get(slot) + "c" + number + "_" + suffix;
    }

    /// Returns the text that all of this client's names contain, and no other client's.
    public String marker() {
        return "}c" + number + "_";
    }
}
