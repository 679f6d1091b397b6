package dev.thalweg.dds.internal;

import dev.thalweg.crdt.Lattice;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.storage.SummaryNode;
import dev.thalweg.storage.internal.SummaryBuilder;

/** The summary format of lattice-based DDSes: the blob {@code header} contains {@code {"state":…,"version":1}}. */
public final class LatticeSummary {
    private static final String HEADER = "header";
    private static final int VERSION = 1;

    private LatticeSummary() {}

    /** Returns the summary of a state. */
    public static SummaryNode.Tree write(Lattice<?> state) {
        JsonObject header = JsonObject.builder().put("state", state.toJson()).put("version", VERSION).build();
        return new SummaryBuilder().text(HEADER, header.toJson()).build();
    }

    /**
     * Reads a state from a summary.
     *
     * @param what the name of the DDS in error messages
     * @throws ProtocolException if the summary is invalid
     */
    public static <S extends Lattice<S>> S read(SummaryNode.Tree summary, Lattice.Reader<S> reader, String what)
            throws ProtocolException {
        String text = summary.requireText(HEADER, "the summary of " + what);
        JsonObject header = JsonCasts.object(JsonValue.parse(text), HEADER);
        header.integer("version", VERSION, VERSION);
        return reader.read(header.require("state"), "state");
    }
}
