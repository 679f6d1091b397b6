package dev.thalweg.testkit;

import dev.thalweg.dds.Roster;
import dev.thalweg.dds.internal.ChannelDriver;
import dev.thalweg.dds.internal.ChannelOperation;
import dev.thalweg.dds.internal.DocumentIds;
import dev.thalweg.dds.internal.FinalSpace;
import dev.thalweg.dds.internal.OperationContext;
import dev.thalweg.dds.tree.SharedTree;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One client of a script of trees, with its own ID compressor. Allocations travel with the operation that follows them.
 */
final class TreeReplica extends OpenHost {
    /**
     * A submitted operation.
     *
     * @param allocation the ids that are allocated before it, or null
     * @param contents   null in place of an operation without effect that only Fluid sends
     */
    record Sent(@Nullable JsonObject allocation, @Nullable JsonValue contents, @Nullable ChannelOperation operation) {}

    final SharedTree tree;
    final FinalSpace space = new FinalSpace();
    /** The unacknowledged operations, and those of them that the current connection has not had sequenced. */
    final ArrayDeque<Sent> pending = new ArrayDeque<>();
    ArrayDeque<Sent> outbox = new ArrayDeque<>();
    int sequenceNumber;
    private final ArrayDeque<Runnable> later = new ArrayDeque<>();
    private @Nullable JsonObject allocation;
    private boolean processing;

    /**
     * Loads a tree.
     *
     * @param start an object with a {@code summary} and its {@code idCompressor}, as in the corpora
     */
    TreeReplica(int client, JsonObject start, int sequenceNumber) throws ProtocolException {
        this.sequenceNumber = sequenceNumber;
        space.loadOrGiveUp(start.require("idCompressor").toJson());
        String number = "0000000" + Integer.toHexString(client + 1);
        tree = new DocumentIds() {
            @Override
            public FinalSpace space() {
                return space;
            }

            @Override
            protected String newSession() {
                return number.substring(number.length() - 8) + "-0000-4000-8000-000000000000";
            }

            @Override
            protected void submit(JsonObject ids, Runnable rolledBack) {
                allocation = ids;
            }
        }.load(SharedTree.TYPE, "channel", "c" + client, Summaries.fromJson(start.object("summary")));
        ChannelDriver.of(tree).bind(this);
    }

    /** Returns the summary in the form that the constructor takes. */
    JsonObject summary() throws ProtocolException {
        return JsonObject.of("summary", Summaries.toJson(ChannelDriver.of(tree).summarize()), "idCompressor",
                JsonValue.parse(space.write()));
    }

    /** Processes a message. */
    void receive(OperationContext context, List<Sent> operations, boolean own) throws ProtocolException {
        sequenceNumber = context.sequenceNumber();
        processing = true;
        for (Sent sent : operations) {
            if (own && !sent.equals(pending.pollFirst())) {
                throw new IllegalStateException("message " + sequenceNumber + " acknowledges another operation");
            }
            if (sent.allocation() != null) {
                space.allocate(sent.allocation(), sequenceNumber);
            }
            if (sent.contents() != null) {
                ChannelDriver.of(tree).process(sent.contents(), context, own ? sent.operation() : null);
            }
        }
        processed();
    }

    /** Submits the pending operations again, on a new connection. */
    void resubmit() {
        List<Sent> again = new ArrayList<>(pending);
        pending.clear();
        outbox = new ArrayDeque<>();
        processing = true;
        for (Sent sent : again) {
            allocation = sent.allocation();
            if (sent.operation() == null) {
                add(null, null);
            } else {
                ChannelDriver.of(tree).resubmit(sent.operation());
            }
        }
        processed();
    }

    void add(@Nullable JsonValue contents, @Nullable ChannelOperation operation) {
        Sent sent = new Sent(allocation, contents, operation);
        allocation = null;
        pending.addLast(sent);
        outbox.addLast(sent);
    }

    @Override
    public void submit(JsonValue contents, ChannelOperation operation) {
        add(contents, operation);
    }

    @Override
    public int reference() {
        return sequenceNumber;
    }

    @Override
    public @Nullable String clientId() {
        return null;
    }

    @Override
    public Roster roster() {
        return Roster.NOBODY;
    }

    @Override
    public void afterMessage(Runnable work) {
        later.addLast(work);
        if (!processing) {
            processed();
        }
    }

    private void processed() {
        processing = false;
        for (Runnable work = later.pollFirst(); work != null; work = later.pollFirst()) {
            work.run();
        }
    }
}
