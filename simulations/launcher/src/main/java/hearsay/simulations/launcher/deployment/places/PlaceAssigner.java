package hearsay.simulations.launcher.deployment.places;

import hearsay.simulations.faults.text.InputException;
import hearsay.simulations.launcher.deployment.Address;
import hearsay.simulations.launcher.deployment.Deployment;
import hearsay.simulations.launcher.deployment.IgnoredLine;
import hearsay.simulations.launcher.deployment.Member;
import hearsay.simulations.launcher.deployment.Notices;
import hearsay.simulations.launcher.deployment.Place;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/// Assigns each member its machine and zone, and reports gaps in the places file.
public final class PlaceAssigner {

    private final Optional<PlacesFile> file;
    private final Notices notices;
    private final Set<PlaceRule> usedRules = new HashSet<>();
    private final Set<String> usedPlaces = new HashSet<>();
    private final List<IgnoredLine> ignored = new ArrayList<>();

    public PlaceAssigner(Optional<PlacesFile> file, Notices notices) {
        this.file = file;
        this.notices = notices;
    }

    /// @throws InputException if the file matches no member
    public List<Deployment> apply(List<Deployment> deployments) {
        if (deployments.isEmpty()) return deployments;
        List<Deployment> placed =
                deployments.stream()
                        .map(deployment -> deployment.mapMembers(this::assignPlace))
                        .map(PlaceAssigner::withoutAmbiguousPods)
                        .toList();
        List<Member> members =
                placed.stream().flatMap(deployment -> deployment.members().stream()).toList();
        for (Member member : members) {
            usedPlaces.add(member.place().machine());
            member.place().zone().ifPresent(usedPlaces::add);
        }
        List<Member> running =
                members.stream()
                        .filter(member -> member.isUp() && !member.address().host().isEmpty())
                        .toList();
        if (file.isPresent()) check(file.get(), members, running);
        else addAssumptions(running);
        checkSpelling("zones", running.stream().flatMap(member -> member.place().zone().stream()));
        return placed;
    }

    public List<IgnoredLine> ignoredLines() {
        return ignored;
    }

    /// Returns the machines and zones in the file that have no member.
    public Set<String> unusedPlaces() {
        Set<String> names = new HashSet<>();
        file.ifPresent(places -> {
            names.addAll(places.machineZones().keySet());
            names.addAll(places.machineZones().values());
            // Count only rows with a pod or an IP address, because other unused rows may be titles.
            for (PlaceRule rule : places.rules())
                if (!rule.pod().isEmpty() || Address.isIpv4(rule.pattern()))
                    Collections.addAll(names, rule.machine(), rule.zone());
        });
        names.remove("");
        names.removeAll(usedPlaces);
        return names;
    }

    private Member assignPlace(Member member) {
        String host = member.address().host();
        var defaultPlace =
                new Place(
                        host.isEmpty() && member.isUp() ? "of " + member.name() : host,
                        member.place().zone(),
                        false);
        if (file.isEmpty()) return member.with(defaultPlace);
        List<PlaceRule> rules = bestRules(file.get(), member.address());
        if (rules.isEmpty()) return member.with(defaultPlace);
        PlaceRule rule = rules.getFirst();
        for (PlaceRule other : rules)
            if (!other.machine().equals(rule.machine()) || !other.zone().equals(rule.zone()))
                notices.opaque(
                        "Lines %s and %s of %s give %s different places. Remove one of them.",
                        rule.line(), other.line(), file.get().source(), member.name());
        String machine = rule.machine().isEmpty() ? defaultPlace.machine() : rule.machine();
        String zone =
                rule.zone().isEmpty()
                        ? file.get().machineZones().getOrDefault(machine, "")
                        : rule.zone();
        // Pods on the host's network share an address, which then identifies none of them.
        List<String> pods =
                rules.stream().map(match -> match.pod().split("\\.", 2)[0]).distinct().toList();
        return member.with(
                new Place(
                        machine,
                        zone.isEmpty() ? defaultPlace.zone() : Optional.of(zone),
                        true,
                        Optional.of(pods.getFirst())
                                .filter(pod -> pods.size() == 1 && !pod.isEmpty())));
    }

    /// Falls back to addresses if pod names would not tell the members apart.
    private static Deployment withoutAmbiguousPods(Deployment deployment) {
        List<Member> inPods = deployment.members(member -> member.place().pod().isPresent());
        if (inPods.stream().map(Member::name).distinct().count() == inPods.size())
            return deployment;
        return deployment.mapMembers(member -> member.with(member.place().inPod(Optional.empty())));
    }

    private List<PlaceRule> bestRules(PlacesFile places, Address address) {
        List<PlaceRule> best = new ArrayList<>();
        int maxSpecificity = PlaceRule.NO_MATCH;
        for (PlaceRule rule : places.rules()) {
            int specificity = rule.specificity(address);
            if (specificity == PlaceRule.NO_MATCH) continue;
            usedRules.add(rule);
            if (specificity > maxSpecificity) best.clear();
            if (specificity >= maxSpecificity) best.add(rule);
            maxSpecificity = Math.max(maxSpecificity, specificity);
        }
        return best;
    }

    private void check(PlacesFile places, List<Member> members, List<Member> running) {
        if (usedRules.isEmpty())
            throw new InputException(
                    places.source(),
                    "matches no member of this deployment. Add a line such as: %s machine-1 zone-a"
                            .formatted(members.getFirst().address().host()));
        List<Member> unplaced =
                running.stream().filter(member -> !member.place().isExplicit()).toList();
        if (!unplaced.isEmpty())
            notices.doubt(
                    "%s has no place for %s. Add a line for each.",
                    places.source(), Member.names(unplaced));
        List<Member> placed =
                running.stream().filter(member -> member.place().isExplicit()).toList();
        checkZones(places, placed);
        checkSpelling("machines", placed.stream().map(member -> member.place().machine()));
        for (PlaceRule rule : places.rules())
            if (!usedRules.contains(rule))
                ignore(
                        places,
                        rule.line(),
                        rule.text(),
                        rule.pod().isEmpty() ? List.of(rule.pattern()) : List.of(),
                        members);
        for (PlacesFile.Row row : places.unparsedRows())
            ignore(places, row.line(), row.text(), RowSplitter.splitLoosely(row.text()), members);
        ignored.sort(Comparator.comparingInt(IgnoredLine::lineNumber));
    }

    private void checkZones(PlacesFile places, List<Member> placed) {
        Map<String, Set<String>> zonesByMachine = new TreeMap<>();
        for (Member member : placed) {
            Set<String> zones =
                    zonesByMachine.computeIfAbsent(member.place().machine(), _ -> new TreeSet<>());
            member.place().zone().ifPresent(zones::add);
        }
        List<String> withoutZone = new ArrayList<>();
        zonesByMachine.forEach((machine, zones) -> {
            if (zones.size() > 1)
                notices.opaque(
                        "The machine %s is in several zones: %s. Correct %s.",
                        machine, String.join(", ", zones), places.source());
        });
        for (Member member : placed)
            if (member.place().zone().isEmpty() && !withoutZone.contains(member.place().machine()))
                withoutZone.add(member.place().machine());
        if (placed.stream().allMatch(member -> member.place().zone().isEmpty()))
            notices.assumption(
                    "%s names no zones, so only machines and processes were reviewed.",
                    places.source());
        else if (!withoutZone.isEmpty())
            notices.doubt(
                    "%s has no zone for %s. Add it.",
                    places.source(), Member.abbreviate(withoutZone));
    }

    /// An unused row that names a member or a machine was probably meant to place it.
    private void ignore(
            PlacesFile places, int line, String text, List<String> keys, List<Member> members) {
        var row = IgnoredLine.of(places.source(), line, text, "");
        ignored.add(row);
        boolean mayBePlace =
                keys.stream()
                        .anyMatch(key ->
                                members.stream()
                                        .anyMatch(member ->
                                                member.address().hasName(key)
                                                        || member.place()
                                                                .machine()
                                                                .equalsIgnoreCase(key)));
        if (mayBePlace)
            notices.doubt(
                    "Line %s of %s was not understood, and could be a place: %s. Write it as 'address machine"
                            + " zone', or keep the heading of its table.",
                    line, places.source(), row.excerpt());
    }

    private void checkSpelling(String kind, Stream<String> names) {
        TypoDetector.find(names.distinct().sorted().toList())
                .ifPresent(pair ->
                        notices.doubt(
                                "The %s '%s' and '%s' may be one name with a typo. Spell them alike, or more differently.",
                                kind, pair.getFirst(), pair.getLast()));
    }

    private void addAssumptions(List<Member> running) {
        Map<String, Set<String>> namesByHost = new TreeMap<>();
        for (Member member : running)
            if (!member.address().hostname().isEmpty())
                namesByHost
                        .computeIfAbsent(member.address().host(), _ -> new HashSet<>())
                        .add(member.address().hostname());
        namesByHost.forEach((host, names) -> {
            if (names.size() > 1)
                notices.opaque(
                        "Nodes with different host names share the address %s, as behind a proxy. Name their"
                                + " machines with --places FILE.",
                        host);
        });
        notices.assumption(
                "Each address is assumed to be a machine of its own. For containers, pods and zones, add --places FILE.");
    }
}
