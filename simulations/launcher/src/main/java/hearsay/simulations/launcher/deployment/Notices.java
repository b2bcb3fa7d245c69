package hearsay.simulations.launcher.deployment;

import hearsay.simulations.launcher.deployment.config.Flaw;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/// Collects notices in order, without duplicates. The methods take the arguments of
/// `String.formatted`.
@SuppressWarnings("AnnotateFormatMethod") // The annotation would add a dependency on Error Prone.
public final class Notices {

    private final Set<Notice> entries = new LinkedHashSet<>();

    public void outage(String format, Object... args) {
        entries.add(new Notice(Notice.Kind.OUTAGE, format.formatted(args)));
    }

    public void incomplete(String format, Object... args) {
        entries.add(new Notice(Notice.Kind.INCOMPLETE, format.formatted(args)));
    }

    public void opaque(String format, Object... args) {
        entries.add(new Notice(Notice.Kind.OPAQUE, format.formatted(args)));
    }

    public void doubt(String format, Object... args) {
        entries.add(new Notice(Notice.Kind.DOUBT, format.formatted(args)));
    }

    public void unknown(String format, Object... args) {
        entries.add(new Notice(Notice.Kind.UNKNOWN, format.formatted(args)));
    }

    public void flaw(Flaw flaw) {
        entries.add(
                new Notice(
                        flaw.isCertain() ? Notice.Kind.FLAW : Notice.Kind.DOUBT, flaw.sentence()));
    }

    public void warning(String format, Object... args) {
        entries.add(new Notice(Notice.Kind.WARNING, format.formatted(args)));
    }

    public void assumption(String format, Object... args) {
        entries.add(new Notice(Notice.Kind.ASSUMPTION, format.formatted(args)));
    }

    public void data(String text) {
        entries.add(new Notice(Notice.Kind.DATA, text));
    }

    public void addAll(Collection<Notice> notices) {
        entries.addAll(notices);
    }

    public List<Notice> toList() {
        return List.copyOf(entries);
    }

    public List<String> texts(Notice.Kind kind) {
        return entries.stream().filter(notice -> notice.kind() == kind).map(Notice::text).toList();
    }
}
