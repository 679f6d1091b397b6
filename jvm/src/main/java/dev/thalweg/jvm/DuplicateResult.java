package dev.thalweg.jvm;

import dev.thalweg.json.JsonObject;
import dev.thalweg.json.ProtocolException;
import java.util.List;

/** What {@link ThalwegClient#duplicate} has created. */
public final class DuplicateResult {
    private final String id;
    private final List<String> retained;

    private DuplicateResult(String id, List<String> retained) {
        this.id = id;
        this.retained = List.copyOf(retained);
    }

    /** Reads the response of the service. */
    public static DuplicateResult read(JsonObject json) throws ProtocolException {
        return new DuplicateResult(json.string("id"), json.array("retained").strings());
    }

    /** Returns the id of the new document. */
    public String id() {
        return id;
    }

    /** Describes each place in which the new document still has removed content, such as the quotation of a comment. */
    public List<String> retained() {
        return retained;
    }

    @Override
    public String toString() {
        return "DuplicateResult[id=" + id + ", retained=" + retained + "]";
    }
}
