package hearsay.simulations.hosts;

import hearsay.node.certificate.MutualTls;
import hearsay.simulations.console.ProgramName;
import hearsay.simulations.console.Refusal;
import java.io.IOException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import javax.net.ssl.SSLContext;

/// The hosts as a command sees them that is typed on one of their machines: any agent answers it.
final class Hosts {

    private static final int PATIENCE_SECONDS = 20;

    /// For a host that has most likely been lost.
    private static final int GLANCE_SECONDS = 3;

    private final SSLContext context;
    private final Set<KnownHost> known = new LinkedHashSet<>();

    /// @param known those that are asked, in this order
    Hosts(SSLContext context, List<KnownHost> known) {
        this.context = context;
        this.known.addAll(known);
    }

    /// @throws Refusal if no agent runs that this machine knows of
    static Hosts ofThisMachine() throws IOException {
        return find(HostFolder.all())
                .orElseThrow(() ->
                        new Refusal(
                                Refusal.NOTHING_THERE,
                                "No agent runs on this machine. Begin with: %s host"
                                        .formatted(ProgramName.NAME)));
    }

    /// Those of the first folder that knows an agent that runs.
    static Optional<Hosts> find(List<HostFolder> folders) throws IOException {
        for (HostFolder folder : folders) {
            var hosts = new Hosts(MutualTls.of(folder.authority()), folder.hosts());
            if (!hosts.all().isEmpty()) return Optional.of(hosts);
        }
        return Optional.empty();
    }

    /// The answer of the first agent that gives one.
    Optional<Message> ask(Message question) {
        for (KnownHost each : List.copyOf(known)) {
            Optional<Message> answer = ask(each, question);
            if (answer.isPresent()) return answer;
        }
        return Optional.empty();
    }

    /// Empty if it does not answer.
    Optional<Message> ask(KnownHost host, Message question) {
        try (Conversation agent = talkTo(host)) {
            return Optional.of(agent.ask(question));
        } catch (IOException silent) {
            return Optional.empty();
        }
    }

    /// All that this one knows; empty if it does not answer.
    Optional<List<KnownHost>> hostsOf(KnownHost host) {
        return ask(host, Message.of(Agent.ASK, Agent.HOSTS))
                .flatMap(answer -> answer.find(Agent.HOSTS))
                .map(KnownHost::parse);
    }

    /// A host that is on no list and answers all the same. An agent that was started anew serves
    /// for some seconds before the others have replaced its predecessor by it.
    Optional<KnownHost> returning(String name) {
        return ask(Message.of(Agent.ASK, Agent.EVER_SEEN))
                .flatMap(answer -> answer.find(Agent.HOSTS))
                .map(KnownHost::parse)
                .flatMap(all -> all.stream().filter(each -> each.name().equals(name)).findFirst())
                .filter(this::answersAtOnce);
    }

    private boolean answersAtOnce(KnownHost host) {
        try (Conversation agent = talkTo(host, GLANCE_SECONDS)) {
            return agent.ask(Message.of(Agent.ASK, Agent.HOSTS)).find(Agent.HOSTS).isPresent();
        } catch (IOException silent) {
            return false;
        }
    }

    Conversation talkTo(KnownHost host) throws IOException {
        return talkTo(host, PATIENCE_SECONDS);
    }

    /// @param patienceSeconds how long each answer may take
    Conversation talkTo(KnownHost host, int patienceSeconds) throws IOException {
        return Conversation.with(host.address(), context, Math.toIntExact(patienceSeconds * 1000L));
    }

    /// Whether any answers.
    boolean isThere() {
        return ask(Message.of(Agent.ASK, Agent.HOSTS)).isPresent();
    }

    /// Those that are there now, as far as one of them knows; none if no agent answers.
    synchronized List<KnownHost> all() {
        for (KnownHost each : List.copyOf(known)) {
            Optional<List<KnownHost>> now = hostsOf(each);
            if (now.isEmpty()) continue;
            known.addAll(now.get());
            return now.get();
        }
        return List.of();
    }
}
