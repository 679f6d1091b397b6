package dev.thalweg.dds;

import dev.thalweg.dds.internal.ChannelDriver;
import dev.thalweg.dds.internal.ChannelHost;
import dev.thalweg.dds.internal.ChannelOperation;
import dev.thalweg.dds.internal.OperationContext;
import dev.thalweg.json.JsonValue;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A host with one channel. It collects submitted operations until the test acknowledges or rolls them back. */
public final class RecordingHost implements ChannelHost, Roster {
    /** The client id of the client with the channel. */
    public static final String SELF = "self";
    /** The client id of another client. */
    public static final String OTHER = "other";

    /** The submitted operations that have not been acknowledged or rolled back. */
    public final ArrayDeque<ChannelOperation> pending = new ArrayDeque<>();
    /** All submitted operations as JSON. */
    public final List<String> sent = new ArrayList<>();

    /** The tasks that wait for the end of the current message. */
    public final List<Runnable> later = new ArrayList<>();
    /** Whether the channel has reported a change of its summary without an operation. */
    public boolean changed;

    private final Map<String, Integer> writers = new LinkedHashMap<>();
    private @Nullable String clientId = SELF;
    private boolean attached = true;
    private int sequenceNumber;

    /** Returns the host of a detached channel. */
    public static RecordingHost detached() {
        RecordingHost host = new RecordingHost();
        host.attached = false;
        return host;
    }

    /** Sequences the oldest pending operation. */
    public void acknowledge(SharedObject<?, ?> channel) throws Exception {
        ChannelOperation operation = pending.removeFirst();
        ChannelDriver.of(channel).process(operation.toJson(), context(SELF), operation);
    }

    /** Sequences an operation of another client. */
    public void remote(SharedObject<?, ?> channel, String contents) throws Exception {
        remote(channel, contents, OTHER);
    }

    /** Sequences an operation of a client. */
    public void remote(SharedObject<?, ?> channel, String contents, String client) throws Exception {
        ChannelDriver.of(channel).process(JsonValue.parse(contents), context(client), null);
    }

    /** Rolls back the newest pending operation. */
    public void rollback(SharedObject<?, ?> channel) {
        ChannelDriver.of(channel).rollback(pending.removeLast());
    }

    /** Sequences a join. */
    public void join(String client) {
        writers.put(client, ++sequenceNumber);
    }

    /** Sequences a leave. */
    public void leave(SharedObject<?, ?> channel, String client) {
        writers.remove(client);
        channel.memberLeft(client, ++sequenceNumber);
    }

    /** Closes the connection. */
    public void disconnect(SharedObject<?, ?> channel) {
        clientId = null;
        channel.connectionChanged(false, null);
    }

    /** Opens a new connection and resubmits all pending operations. */
    public void reconnect(SharedObject<?, ?> channel, String client) {
        clientId = client;
        List<ChannelOperation> again = new ArrayList<>(pending);
        pending.clear();
        again.forEach(ChannelDriver.of(channel)::resubmit);
        channel.connectionChanged(true, client);
    }

    /** Attaches the channel. */
    public void attach(SharedObject<?, ?> channel) {
        channel.attaching();
        attached = true;
    }

    /** Ends the current message and runs the tasks that wait for it. */
    public void messageOver() {
        List<Runnable> due = new ArrayList<>(later);
        later.clear();
        due.forEach(Runnable::run);
    }

    private OperationContext context(String client) {
        sequenceNumber++;
        return new OperationContext(sequenceNumber, sequenceNumber - 1, 0, client, this);
    }

    @Override
    public void submit(JsonValue contents, ChannelOperation operation) {
        sent.add(contents.toJson());
        pending.addLast(operation);
    }

    @Override
    public boolean attached() {
        return attached;
    }

    @Override
    public boolean writable() {
        return true;
    }

    @Override
    public void requireWritable() {}

    @Override
    public int reference() {
        return sequenceNumber;
    }

    @Override
    public @Nullable String clientId() {
        return clientId;
    }

    @Override
    public Roster roster() {
        return this;
    }

    @Override
    public List<String> clientIds() {
        return List.copyOf(writers.keySet());
    }

    @Override
    public int joinedAt(String client) {
        return writers.getOrDefault(client, -1);
    }

    @Override
    public void afterMessage(Runnable work) {
        later.add(work);
    }

    @Override
    public void changed() {
        changed = true;
    }
}
