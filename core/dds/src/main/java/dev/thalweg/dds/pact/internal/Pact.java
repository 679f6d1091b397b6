package dev.thalweg.dds.pact.internal;

import dev.thalweg.dds.pact.AcceptedPact;
import dev.thalweg.json.JsonValue;
import java.util.LinkedHashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The state of a key: its accepted value and its proposal, at least one of which is present. */
public final class Pact {
    final String key;
    final int number;
    @Nullable
    AcceptedPact accepted;
    @Nullable
    Proposal proposal;

    /** A proposed value that has not been accepted yet. */
    public static final class Proposal {
        public final @Nullable JsonValue value;
        final boolean own;

        /** The client ids whose signoffs are missing, in the order in which the clients joined. */
        public final Set<String> signoffs;

        Proposal(@Nullable JsonValue value, boolean own, Iterable<String> signoffs) {
            this.value = value;
            this.own = own;
            this.signoffs = new LinkedHashSet<>();
            for (String clientId : signoffs) {
                this.signoffs.add(clientId);
            }
        }
    }

    /**
     * Creates a state without a value or proposal.
     *
     * @param number the position of the key in the order of first proposals
     */
    Pact(String key, int number) {
        this.key = key;
        this.number = number;
    }
}
