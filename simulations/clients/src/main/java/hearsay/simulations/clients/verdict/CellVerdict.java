package hearsay.simulations.clients.verdict;

import hearsay.simulations.clients.input.Keywords;

/// The result of one client in one situation.
public enum CellVerdict {
    CORRECT,
    TRADE_OFF,
    WRONG,
    /// The library or its driver lacks the topology or the operation.
    NOT_SUPPORTED,
    /// The run proves nothing about the library.
    NOT_MEASURED;

    public String label() {
        return this == TRADE_OFF ? "trade-off" : Keywords.of(this).replace('-', ' ');
    }
}
