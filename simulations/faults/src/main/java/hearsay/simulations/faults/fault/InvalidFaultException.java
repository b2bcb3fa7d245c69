package hearsay.simulations.faults.fault;

/// Thrown for a fault that cannot be applied as it is written, whatever the state of the nodes.
public final class InvalidFaultException extends IllegalArgumentException {

    private static final long serialVersionUID = 1L;

    private final String field;

    /// @param field `fault`, `target`, `for` or the name of an option
    /// @param problem what is wrong and what was expected
    public InvalidFaultException(String field, String problem) {
        super(problem);
        this.field = field;
    }

    public String field() {
        return field;
    }
}
