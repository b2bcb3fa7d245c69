package hearsay.simulations.launcher.deployment;

/// A remark about the input or the deployment, which every output format shows.
public record Notice(Kind kind, String text) {

    public enum Kind {
        /// The servers report that they refuse requests now.
        OUTAGE,
        /// Members are missing from the model, so there can be no verdict.
        INCOMPLETE,
        /// The model has all members but does not predict their behaviour, so there can be no
        /// verdict.
        OPAQUE,
        /// A setting defeats replication or a failover, so the verdict is "unsafe".
        FLAW,
        /// A directive, field or object whose effect the review does not know, so the verdict
        /// cannot be "safe". The text is a phrase that names it.
        UNKNOWN,
        /// The deployment may be worse than the model, so the verdict cannot be "safe".
        DOUBT,
        /// A fault that the model includes, or a harmless anomaly.
        WARNING,
        /// Something that this kind of input cannot show, and what was assumed instead.
        ASSUMPTION,

        /// The figures for the data, and where each came from.
        DATA
    }
}
