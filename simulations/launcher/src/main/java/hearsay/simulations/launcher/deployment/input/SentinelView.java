package hearsay.simulations.launcher.deployment.input;

import hearsay.simulations.launcher.deployment.Address;
import hearsay.simulations.launcher.deployment.Member;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/// The contents of one Sentinel's replies or its sentinel.conf. Entries have the field names of
/// `SENTINEL MASTERS`, `REPLICAS` and `SENTINELS`.
final class SentinelView {

    /// @param masterName the master that the entry belongs to, if the input says so
    record Entry(Member.Role role, Optional<String> masterName, Map<String, String> fields) {

        String get(String field) {
            return fields.getOrDefault(field, "");
        }

        OptionalLong number(String field) {
            return get(field).matches("\\d{1,18}")
                    ? OptionalLong.of(Long.parseLong(get(field)))
                    : OptionalLong.empty();
        }

        Address address() {
            return Address.of(get("ip"), get("port")).orElseThrow();
        }

        boolean hasFlag(String flag) {
            return List.of(get("flags").split(",", -1)).contains(flag);
        }
    }

    final boolean isConfigFile;
    final List<Entry> entries = new ArrayList<>();

    /// The address at which the user reached this Sentinel. It may be a tunnel or a load balancer.
    final Optional<Address> queriedAddress;

    /// The Sentinel's own id, host and port, as far as its output states them.
    String ownId = "";

    String ownHost = "";
    int ownPort;

    SentinelView(boolean isConfigFile, Optional<Address> queriedAddress) {
        this.isConfigFile = isConfigFile;
        this.queriedAddress = queriedAddress;
    }

    List<Entry> entries(Member.Role role) {
        return entries.stream().filter(entry -> entry.role() == role).toList();
    }
}
