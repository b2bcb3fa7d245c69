package hearsay.node.remote;

import hearsay.node.info.InfoText;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/// The Akka cluster as one JVM sees it, and its form in `INFO akka`. A JVM is named by the
/// `ip:port` of its remoting.
///
/// @param leader empty if there is none
/// @param members empty until this JVM has joined
public record MembershipView(String self, String leader, List<Member> members) {
    private static final Pattern MEMBER =
            Pattern.compile("address=(.*),status=(.*),reachable=([01]),actors=(.*)");

    /// @param status Akka's member state in lower case, such as `joining` or `up`
    /// @param actors the names of the actors that it has registered with the receptionist
    public record Member(String address, String status, boolean isReachable, List<String> actors) {
        public boolean isUp() {
            return isReachable && status.equals("up");
        }
    }

    public void writeTo(InfoText info) {
        info.line("akka_address", self);
        info.line("akka_leader", leader);
        for (int i = 0; i < members.size(); i++) {
            var member = members.get(i);
            info.line(
                    "akka_member" + i,
                    "address=%s,status=%s,reachable=%s,actors=%s"
                            .formatted(
                                    member.address,
                                    member.status,
                                    member.isReachable ? 1 : 0,
                                    String.join(" ", member.actors)));
        }
    }

    /// Reads the fields of an INFO reply; empty if the server is in no Akka cluster.
    public static Optional<MembershipView> parse(Map<String, String> info) {
        String self = info.get("akka_address");
        if (self == null) return Optional.empty();
        var members = new ArrayList<Member>();
        while (true) {
            var line = MEMBER.matcher(info.getOrDefault("akka_member" + members.size(), ""));
            if (!line.matches())
                return Optional.of(
                        new MembershipView(self, info.getOrDefault("akka_leader", ""), members));
            var actors =
                    line.group(4).isEmpty()
                            ? List.<String>of()
                            : List.of(line.group(4).split(" ", -1));
            members.add(
                    new Member(line.group(1), line.group(2), line.group(3).equals("1"), actors));
        }
    }

    public Optional<Member> find(String address) {
        return members.stream().filter(member -> member.address.equals(address)).findFirst();
    }
}
