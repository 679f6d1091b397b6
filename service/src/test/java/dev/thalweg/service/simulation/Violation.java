package dev.thalweg.service.simulation;

/** An invariant does not hold. */
final class Violation extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final Invariant invariant;

    Violation(Invariant invariant, String message) {
        super(invariant + ": " + message, null, false, false);
        this.invariant = invariant;
    }

    Violation(Throwable cause) {
        super(Invariant.NO_ERRORS + ": " + cause, cause, false, false);
        invariant = Invariant.NO_ERRORS;
    }

    /** Returns the message without the names and numbers that change while a script is shrunk. */
    String kind() {
        String kind = getMessage().replaceAll("(?s)[\\[;].*", "").replaceAll("\\d+|ada|bob|cy", "");
        return invariant == Invariant.NO_ERRORS ? kind.substring(0, Math.min(kind.length(), 90)) : kind;
    }
}
