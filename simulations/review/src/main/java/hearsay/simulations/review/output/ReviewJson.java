package hearsay.simulations.review.output;

import hearsay.simulations.console.IndentedJson;
import hearsay.simulations.launcher.deployment.Deployment;
import hearsay.simulations.launcher.deployment.IgnoredLine;
import hearsay.simulations.launcher.deployment.Member;
import hearsay.simulations.launcher.deployment.MonitorSettings;
import hearsay.simulations.launcher.deployment.Notice;
import hearsay.simulations.launcher.deployment.Setting;
import hearsay.simulations.review.analysis.Failure;
import hearsay.simulations.review.analysis.OperatorCommand;
import hearsay.simulations.review.analysis.Remedy;
import hearsay.simulations.review.verdict.Finding;
import hearsay.simulations.review.verdict.Review;
import hearsay.simulations.review.verdict.ReviewAnswer;
import hearsay.simulations.review.verdict.ReviewVerdict;
import hearsay.simulations.review.verdict.Survey;
import hearsay.simulations.review.verdict.SurveyAnswer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Renders a review for programs. A cluster's fields are at the top level, and those of each
/// monitored master are in `watched`.
public final class ReviewJson {

    private ReviewJson() {}

    public static String of(Review review) {
        Map<String, Object> json = commonFields(review);
        List<Object> monitoredMasters = new ArrayList<>();
        for (ReviewAnswer answer : review.answers()) {
            Optional<MonitorSettings> monitor = answer.survey().deployment().monitor();
            if (monitor.isEmpty()) {
                json.putAll(surveyToJson(answer.survey()));
                continue;
            }
            // Existing monitoring scripts read only "stops", so it is false only if the result is
            // safe beyond doubt.
            boolean isUnsafe =
                    !answer.isSafe()
                            || !review.doubts().isEmpty()
                            || !review.noticeTexts(Notice.Kind.FLAW).isEmpty()
                            || review.kubernetes().filter(result -> !result.isSafe()).isPresent();
            Map<String, Object> entry = new LinkedHashMap<>();
            entry.put("master", monitor.get().name());
            entry.put(
                    "answer",
                    review.answers().size() == 1 || !review.doubts().isEmpty()
                            ? review.sentences()
                            : Stream.concat(answer.headline().stream(), answer.details().stream())
                                    .toList());
            entry.put("stops", isUnsafe);
            entry.putAll(surveyToJson(answer.survey()));
            monitoredMasters.add(entry);
        }
        if (!monitoredMasters.isEmpty()) json.put("watched", monitoredMasters);
        return IndentedJson.of(json);
    }

    /// Renders a review that a signal has stopped. Its partial results prove nothing.
    public static String ofInterruption() {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("verdict", ReviewVerdict.CANNOT_TELL.text());
        json.put("answer", List.of("The review was interrupted."));
        json.put("interrupted", true);
        return IndentedJson.of(json);
    }

    /// Returns the fields that the JSON output shares with the HTML page.
    static Map<String, Object> commonFields(Review review) {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("verdict", review.verdict().text());
        json.put("answer", review.sentences());
        json.put("down", !review.noticeTexts(Notice.Kind.OUTAGE).isEmpty());
        json.put("doubts", review.doubts());
        json.put("unknown", review.unknown());
        json.put("warnings", review.noticeTexts(Notice.Kind.WARNING));
        var dataNotes = review.noticeTexts(Notice.Kind.DATA);
        if (!dataNotes.isEmpty()) json.put("data_notes", dataNotes);
        json.put("not_known", review.noticeTexts(Notice.Kind.ASSUMPTION));
        json.put("ignored", review.ignoredLines().stream().map(IgnoredLine::toString).toList());
        if (review.kubernetes().isPresent()) {
            json.put("kubernetes", review.kubernetesOutcomes());
            json.put("not_modelled", review.unmodelled());
        }
        return json;
    }

    private static Map<String, Object> surveyToJson(Survey survey) {
        Deployment deployment = survey.deployment();
        Map<String, Object> json = new LinkedHashMap<>();
        json.put(
                "failures",
                survey.findings().stream()
                        .map(finding -> findingToJson(deployment, finding))
                        .toList());
        json.put("pairs_of_machines", survey.doubleFailures().pairs());
        json.put("pairs_that_stop", survey.doubleFailures().fatalPairCount());
        json.put("interruptions", SurveyAnswer.describeSideEffects(survey));
        json.put(
                "commands",
                survey.remedy().stream()
                        .flatMap(remedy -> remedy.commands().stream())
                        .map(OperatorCommand::toString)
                        .toList());
        json.put("move", survey.remedy().map(Remedy::change).orElse(""));
        Map<String, Object> settings = new LinkedHashMap<>();
        List<String> assumed = new ArrayList<>();
        for (Setting setting : Setting.values()) {
            if (!setting.isUsuallyShared() || !setting.appliesTo(deployment.isCluster())) continue;
            settings.put(setting.directive(), deployment.settings().get(setting));
            if (!deployment.settings().isKnown(setting)) assumed.add(setting.directive());
        }
        json.put("settings", settings);
        json.put("assumed", assumed);
        deployment.version().ifPresent(version -> json.put("version", version.nearest().id()));
        survey.realServers().ifPresent(names -> json.put("realServers", names));
        json.put("runs", survey.trialCount());
        json.put(
                "members",
                deployment.members().stream()
                        .map(member -> memberToJson(deployment, member))
                        .toList());
        return json;
    }

    /// A process is named by its address, like its entry in `members`.
    static Map<String, Object> findingToJson(Deployment deployment, Finding finding) {
        Failure failure = finding.failure();
        Map<String, Object> entry = new LinkedHashMap<>();
        entry.put("kind", failure.kind().label());
        entry.put(
                "name",
                failure.kind() == Failure.Kind.PROCESS
                        ? deployment.member(failure.memberIds().iterator().next()).addressName()
                        : failure.name());
        entry.put("stops", finding.isFatal());
        if (finding.isFatal()) entry.put("why", finding.reason());
        finding.outageMillis().ifPresent(millis -> entry.put("outage_ms", millis));
        return entry;
    }

    static Map<String, Object> memberToJson(Deployment deployment, Member member) {
        Map<String, Object> entry = new LinkedHashMap<>();
        entry.put("name", member.addressName());
        member.place().pod().ifPresent(pod -> entry.put("pod", pod));
        entry.put("role", lowerCase(member.role()));
        entry.put("state", lowerCase(member.health().state()));
        entry.put("machine", member.place().machine());
        member.place().zone().ifPresent(zone -> entry.put("zone", zone));
        if (member.isMaster()) entry.put("slots", member.slots().size());
        if (member.isReplica()) {
            deployment
                    .find(member.masterId())
                    .ifPresent(master -> entry.put("master", master.addressName()));
            entry.put("link", lowerCase(member.health().link()));
            entry.put("promotable", member.isPromotable());
        }
        member.health().offset().ifPresent(offset -> entry.put("offset", offset));
        return entry;
    }

    private static String lowerCase(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT);
    }
}
