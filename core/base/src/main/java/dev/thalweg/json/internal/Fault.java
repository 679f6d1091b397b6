package dev.thalweg.json.internal;

import dev.thalweg.json.ProtocolException;

/** Why a decoder has given up. The service decides by this, and never by a message, which can quote the data. */
public enum Fault {
    /** No correct program writes the data. */
    MALFORMED,
    /** Other programs may write it: it has another version of a format, or exceeds Thalweg's limits. */
    UNSUPPORTED,
    /** The same, and the data may have contained edits of any structure. */
    OPAQUE,
    /** It names a data store or a channel that does not exist here. */
    MISSING;

    /** Returns the fault of the first {@link ProtocolException} among an exception and its causes, or else MALFORMED. */
    public static Fault of(Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof ProtocolException invalid) {
                return invalid instanceof Classified classified ? classified.fault : MALFORMED;
            }
        }
        return MALFORMED;
    }

    /** Returns an exception with this fault. */
    public ProtocolException exception(String message) {
        return new Classified(this, message);
    }

    private static final class Classified extends ProtocolException {
        private static final long serialVersionUID = 1L;

        private final Fault fault;

        Classified(Fault fault, String message) {
            super(message);
            this.fault = fault;
        }

        @Override
        public ProtocolException in(String where) {
            return new Classified(fault, where + ": " + getMessage());
        }
    }
}
