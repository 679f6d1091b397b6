package dev.thalweg.server.internal.http.rest;

import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.sequencing.internal.SequencerLimits;
import dev.thalweg.storage.ProtocolState;
import dev.thalweg.storage.SummaryNode;
import dev.thalweg.storage.internal.SummaryStore;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Reads a summary as Fluid's containers represent it (ISummaryTree) and Levee's driver sends it:
 * {@code {"type":1,"tree":{NAME:{"type":2,"content":TEXT},…}}}.
 */
final class SummaryTreeJson {
    private static final int TREE = 1;
    private static final int BLOB = 2;
    private static final int ATTACHMENT = 4;

    /**
     * The parts of a new document.
     *
     * @param content the tree {@code .app}, or everything but {@code .protocol} if there is none
     * @param state the initial quorum
     */
    record Parts(SummaryNode.Tree content, ProtocolState state) {}

    private SummaryTreeJson() {}

    /** Returns whether a summary has this format and not that of Fluid's own drivers. */
    static boolean is(JsonObject summary) {
        return summary.has("tree");
    }

    /** Reads the summary of a new document. */
    static Parts read(JsonObject summary) throws ProtocolException, Refusal {
        SummaryNode.Tree all = tree(summary, 0);
        SummaryNode.Tree protocol = all.tree(ProtocolState.FOLDER);
        String values = protocol == null ? null : protocol.text("quorumValues");
        SummaryNode.Tree content = all.tree(".app");
        if (content == null) {
            Map<String, SummaryNode> rest = new LinkedHashMap<>(all.entries());
            rest.remove(ProtocolState.FOLDER);
            content = new SummaryNode.Tree(rest);
        }
        return new Parts(content, values == null ? ProtocolState.initial() : initialState(values));
    }

    /**
     * Reads the first values of a quorum.
     *
     * @throws Refusal if they are larger than a proposal can be. Each load of the document parses them again
     */
    static ProtocolState initialState(String values) throws ProtocolException, Refusal {
        int limit = SequencerLimits.DEFAULT.maxMessageSize();
        if (values.length() > limit) {
            throw new Refusal(413,
                    "The values of the quorum have " + values.length() + " characters, the limit is " + limit);
        }
        return ProtocolState
                .initial(ProtocolState.readValues(JsonCasts.array(JsonValue.parse(values), "quorumValues")));
    }

    private static SummaryNode.Tree tree(JsonObject tree, int depth) throws ProtocolException {
        if (depth > SummaryStore.MAX_DEPTH) {
            throw new ProtocolException("summary with " + depth + " levels, the limit is " + SummaryStore.MAX_DEPTH);
        }
        JsonObject members = tree.object("tree");
        Map<String, SummaryNode> parts = new LinkedHashMap<>();
        for (int i = 0; i < members.size(); i++) {
            String name = members.name(i);
            if (name.isEmpty()) {
                throw new ProtocolException("a part of the summary has no name");
            }
            JsonObject part = JsonCasts.object(members.value(i), "summary part " + name);
            int type = part.integer("type", 0, Integer.MAX_VALUE);
            parts.put(name, switch (type) {
                case TREE -> tree(part, depth + 1);
                case BLOB -> SummaryNode.Blob.of(part.string("content"));
                case ATTACHMENT -> new SummaryNode.Attachment(part.string("id"));
                default -> throw new ProtocolException(
                        "summary part " + name + " must be a tree (1), blob (2) or attachment (4), was " + type);
            });
        }
        return new SummaryNode.Tree(parts);
    }
}
