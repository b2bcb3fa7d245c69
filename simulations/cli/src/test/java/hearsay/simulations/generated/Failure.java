package hearsay.simulations.generated;

/// A finding with the scenario that shows it.
record Failure(Oracle oracle, String kind, String detail, Draft draft) {

    String title() {
        return oracle + ": " + kind;
    }

    boolean isKnown() {
        return TextFiles.resource("known-faults.txt").contains(draft.seed() + " " + title());
    }

    @Override
    public String toString() {
        return title() + ", seed " + draft.seed() + "\n    " + detail + "\n    " + draft;
    }
}
