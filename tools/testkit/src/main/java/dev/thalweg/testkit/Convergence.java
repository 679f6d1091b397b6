package dev.thalweg.testkit;

import dev.thalweg.dds.SharedObject;
import dev.thalweg.dds.internal.ChannelDriver;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.json.internal.CanonicalJson;
import dev.thalweg.storage.SummaryNode;
import java.util.List;

/**
 * Checks that all replicas of a script converged to one state, and that it is the state the oracle expects. Besides the
 * clients of the script, it compares replicas loaded from the last summary, from an earlier summary and the rest of the
 * log, and from the log alone.
 */
public final class Convergence {
    private Convergence() {}

    /**
     * Checks a script in which nothing is pending.
     *
     * @throws IllegalStateException when two replicas differ, with both states
     */
    public static <C extends SharedObject<?, ?>> void verify(StructureModel<C> model, ScriptPlayer<C> player) {
        if (player.clients().isEmpty()) {
            return;
        }
        int first = player.clients().get(0);
        JsonValue state = player.state(first);
        C reference = player.channel(first);
        for (int client : player.clients()) {
            String who = "c" + client;
            require(player.pendingCount(client) == 0, who + " has pending operations after everything was delivered");
            same(model, who, player.channel(client), state, reference);
        }
        expected(model, player.operations(), player.log(), state);
        int end = player.sequenceNumber(first);
        try {
            SummaryNode.Tree summary = ChannelDriver.of(reference).summarize();
            same(model, "a replica loaded from the summary", player.readOnlyReplica(summary, end, end), state,
                    reference);
            same(model, "a replica of the log alone", player.readOnlyReplica(null, 0, end), state, reference);
            SummaryNode.Tree middle = ChannelDriver.of(player.readOnlyReplica(null, 0, end / 2)).summarize();
            same(model, "a replica loaded from an earlier summary", player.readOnlyReplica(middle, end / 2, end), state,
                    reference);
        } catch (ProtocolException e) {
            throw new IllegalStateException("a summary of this script cannot be loaded: " + e.getMessage(), e);
        }
    }

    /** Compares a state with the one the oracle expects, if the structure has an oracle. */
    static void expected(StructureModel<?> model, List<LogOperation> operations, JsonArray log, JsonValue state) {
        JsonValue expected = model.expected(operations);
        if (expected == null) {
            expected = model.expectedOfLog(log);
        }
        if (expected != null) {
            require(expected.toJson().equals(model.shared(state).toJson()), "the oracle of " + model.name()
                    + " expects " + expected.toJson() + ", all replicas have " + state.toJson());
        }
    }

    /** Compares a channel with a reference whose state is known. */
    static <C extends SharedObject<?, ?>> void same(StructureModel<C> model, String who, C channel,
            JsonValue state, C reference) {
        String seen = model.settled(model.shared(model.state(channel))).toJson();
        String due = model.settled(model.shared(state)).toJson();
        require(seen.equals(due), who + " has the state " + seen + ", c0 has " + due);
        String snapshot = CanonicalJson.of(channel.snapshot());
        String wanted = CanonicalJson.of(reference.snapshot());
        require(snapshot.equals(wanted), who + " has the snapshot " + snapshot + ", c0 has " + wanted);
        if (model.canonicalSummary()) {
            String summary = Summaries.toJson(ChannelDriver.of(channel).summarize()).toJson();
            String written = Summaries.toJson(ChannelDriver.of(reference).summarize()).toJson();
            require(summary.equals(written), who + " writes the summary " + summary + ", c0 writes " + written);
        }
    }

    private static void require(boolean holds, String otherwise) {
        if (!holds) {
            throw new IllegalStateException(otherwise);
        }
    }
}
