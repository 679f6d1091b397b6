package dev.thalweg.restore.internal;

import dev.thalweg.container.Container;
import java.util.function.Consumer;

/** The parts of a document that show rows of a database. Only their link knows which of their values may change. */
@FunctionalInterface
public interface LinkedParts {
    /** Those of a document without a link. */
    LinkedParts NONE = (part, earlier, present, omit) -> false;

    /** Rejects the whole restore, with a reason for its user. */
    final class Refused extends RuntimeException {
        private static final long serialVersionUID = 1L;

        public Refused(String reason) {
            super(reason, null, false, false);
        }
    }

    /**
     * Restores as much of a part as its link permits. It is called in the transaction of the restore.
     *
     * @param omit receives a description of each difference that stays, without values
     * @return false, without edits, if the part is restored like any other
     */
    boolean restore(String part, Container earlier, Container present, Consumer<String> omit);
}
