package dev.thalweg.testkit;

import dev.thalweg.dds.ChannelEvent;
import dev.thalweg.dds.Listener;
import dev.thalweg.dds.Roster;
import dev.thalweg.dds.SharedObject;
import dev.thalweg.dds.internal.ChannelDriver;
import dev.thalweg.dds.internal.ChannelOperation;
import dev.thalweg.dds.internal.OperationContext;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * One client of a script: its channel, its pending operations, and the last message it has processed.
 *
 * @param <C> the channel's handle
 */
final class Replica<C extends SharedObject<?, ?>> extends OpenHost implements Roster {
    private record Pending(JsonValue contents, ChannelOperation operation) {}

    private final StructureModel<C> model;
    private final C channel;
    private final TestSequencer sequencer;
    private final String name;
    private final boolean batched;
    private final @Nullable EventProjection projection;
    private final List<String> ownIds = new ArrayList<>();
    private final ArrayDeque<Pending> pending = new ArrayDeque<>();
    private final Caller caller;
    private final Map<String, Integer> writers = new LinkedHashMap<>();
    private final ArrayDeque<Runnable> later = new ArrayDeque<>();
    private final List<JsonValue> batch = new ArrayList<>();
    private List<JsonValue> sent = new ArrayList<>();
    private List<JsonValue> events = new ArrayList<>();
    private String clientId;
    private @Nullable String present;
    private boolean connected;
    private boolean holding;
    private int clientSequenceNumber;
    private int sequenceNumber;
    private int minimumSequenceNumber;
    private int reconnects;
    /** The operations that the recording of the current step has yet to send, or null if there is no recording. */
    @Nullable
    ArrayDeque<JsonValue> recordedResubmissions;
    private @Nullable OperationContext lastAcknowledged;

    /** @param sequenceNumber that of the summary from which the channel was loaded, or 0 */
    Replica(StructureModel<C> model, C channel, TestSequencer sequencer, String name, boolean batched,
            int sequenceNumber) {
        this.model = model;
        this.channel = channel;
        this.sequencer = sequencer;
        this.name = name;
        this.batched = batched;
        this.sequenceNumber = sequenceNumber;
        this.clientId = name;
        for (TestSequencer.Entry entry : sequencer.log().subList(0, sequenceNumber)) {
            enrol(entry);
        }
        ChannelDriver.of(channel).bind(this);
        this.caller = model.caller(channel, this::answer);
        Listener<ChannelEvent> recorder = event -> events.addAll(model.events(event));
        channel.subscribe(recorder);
        this.projection = model.projection(channel);
    }

    /**
     * Checks the invariants of the channel and the copy made from its events.
     *
     * @throws IllegalStateException when one does not hold
     */
    void check() {
        ChannelDriver.of(channel).check();
        if (projection != null) {
            projection.check();
        }
    }

    C channel() {
        return channel;
    }

    boolean connected() {
        return connected;
    }

    int minimumSequenceNumber() {
        return minimumSequenceNumber;
    }

    int sequenceNumber() {
        return sequenceNumber;
    }

    int pendingCount() {
        return pending.size();
    }

    JsonValue state() {
        return model.state(channel);
    }

    /** Returns the messages sent since the last call. */
    List<JsonValue> takeSent() {
        List<JsonValue> taken = sent;
        sent = new ArrayList<>();
        return taken;
    }

    /** Returns the events emitted since the last call. */
    List<JsonValue> takeEvents() {
        List<JsonValue> taken = events;
        events = new ArrayList<>();
        return taken;
    }

    /** Connects or reconnects, processes everything up to the join, and resubmits pending operations. */
    void connect() {
        String id = ownIds.isEmpty() ? name : name + "r" + ++reconnects;
        sequencer.join(id);
        sequencer.drain();
        present = id;
        read(sequencer.log().size());
        ownIds.add(id);
        clientId = id;
        clientSequenceNumber = 0;
        connected = true;
        List<Pending> again = new ArrayList<>(pending);
        pending.clear();
        for (Pending operation : again) {
            ChannelDriver.of(channel).resubmit(operation.operation());
        }
        recordedResubmissions = null;
        flush();
        channel.connectionChanged(true, id);
        settle();
    }

    void disconnect(int keep) {
        flush();
        connected = false;
        present = null;
        sequencer.drop(clientId, keep);
        channel.connectionChanged(false, null);
        settle();
    }

    /** Performs a call. */
    @Nullable
    JsonValue call(int id, JsonValue call) {
        JsonValue returned = caller.call(id, call);
        settle();
        return returned;
    }

    void flush() {
        if (!batch.isEmpty()) {
            send(List.copyOf(batch));
            batch.clear();
        }
    }

    void noop() {
        send(List.of());
    }

    /**
     * Processes up to {@code count} messages in one turn. Work that waits for the end of a message runs after the last
     * one.
     */
    void read(int count) {
        for (int i = 0; i < count && sequenceNumber < sequencer.log().size(); i++) {
            receive(sequencer.log().get(sequenceNumber));
        }
    }

    /**
     * Processes up to {@code count} messages, each in a turn of its own; operations that one causes are sent before the
     * next.
     */
    void receive(int count) {
        for (int i = 0; i < count && sequenceNumber < sequencer.log().size(); i++) {
            flush();
            read(1);
            settle();
        }
    }

    /** Delivers a message a second time. The duplicate reaches only structures that tolerate it. */
    void receiveAgain(int back) {
        int at = sequenceNumber - back;
        if (at < 1) {
            return;
        }
        for (JsonValue contents : sequencer.log().get(at - 1).contents()) {
            model.redeliver(channel, contents);
        }
    }

    /** Performs calls without sending them, and rolls them back, newest first. */
    void rollback(List<JsonValue> calls) {
        int before = pending.size();
        holding = true;
        for (JsonValue call : calls) {
            caller.call(0, call);
            check();
        }
        holding = false;
        while (pending.size() > before) {
            ChannelDriver.of(channel).rollback(pending.removeLast().operation());
            check();
        }
        settle();
    }

    @Override
    public void submit(JsonValue contents, ChannelOperation operation) {
        OperationContext earlier = lastAcknowledged;
        if (recordedResubmissions != null) {
            if (earlier != null && model.droppedByFluid(contents, recordedResubmissions.peekFirst())) {
                // As if it had been part of this client's last message, but only for this client.
                apply(contents, earlier, operation);
                return;
            }
            recordedResubmissions.pollFirst();
        }
        pending.addLast(new Pending(contents, operation));
        if (connected && !holding) {
            batch.add(contents);
            if (!batched) {
                flush();
            }
        }
    }

    @Override
    public int reference() {
        return sequenceNumber;
    }

    @Override
    public @Nullable String clientId() {
        return present;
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
    public int joinedAt(String clientId) {
        Integer at = writers.get(clientId);
        return at == null ? -1 : at;
    }

    /* Defers work to the end of the turn, as in Fluid's client. */
    @Override
    public void afterMessage(Runnable work) {
        later.addLast(work);
    }

    /* Defers the result once for each promise that it passes through. */
    private void answer(JsonValue event, int hops) {
        later.addLast(hops == 0 ? () -> events.add(event) : () -> answer(event, hops - 1));
    }

    private void settle() {
        for (Runnable work = later.pollFirst(); work != null; work = later.pollFirst()) {
            work.run();
        }
    }

    private void enrol(TestSequencer.Entry entry) {
        switch (entry.kind()) {
            case JOIN -> writers.put(entry.clientId(), entry.sequenceNumber());
            case LEAVE -> writers.remove(entry.clientId());
            case OP, NOOP -> {}
        }
    }

    private void send(List<JsonValue> contents) {
        clientSequenceNumber++;
        sequencer.submit(clientId, clientSequenceNumber, sequenceNumber, contents);
        if (!contents.isEmpty()) {
            sent.add(JsonObject.builder().put("csn", clientSequenceNumber).put("refSeq", sequenceNumber)
                    .put("contents", new JsonArray(contents)).build());
        }
    }

    private void receive(TestSequencer.Entry entry) {
        sequenceNumber = entry.sequenceNumber();
        minimumSequenceNumber = entry.message().minimumSequenceNumber();
        enrol(entry);
        boolean own = ownIds.contains(entry.clientId());
        OperationContext context = new OperationContext(sequenceNumber, entry.message().referenceSequenceNumber(),
                minimumSequenceNumber, entry.clientId(), this);
        for (JsonValue contents : entry.contents()) {
            process(contents, context, own);
        }
        if (entry.kind() == TestSequencer.Kind.LEAVE) {
            channel.memberLeft(entry.clientId(), sequenceNumber);
        }
    }

    private void process(JsonValue contents, OperationContext context, boolean own) {
        Pending acknowledged = own ? pending.pollFirst() : null;
        if (own && (acknowledged == null || !acknowledged.contents().equals(contents))) {
            throw new IllegalStateException(
                    name + " received the acknowledgement of " + contents.toJson() + ", expected was that of "
                            + (acknowledged == null ? "nothing" : acknowledged.contents().toJson()));
        }
        lastAcknowledged = own ? context : lastAcknowledged;
        apply(contents, context, acknowledged == null ? null : acknowledged.operation());
    }

    private void apply(JsonValue contents, OperationContext context, @Nullable ChannelOperation own) {
        try {
            ChannelDriver.of(channel).process(contents, context, own);
        } catch (ProtocolException e) {
            throw new IllegalStateException(name + " cannot decode " + contents.toJson() + ": " + e.getMessage(), e);
        }
    }
}
