package dev.thalweg.web.local.editor;

import dev.thalweg.ephemeral.EphemeralEntry;
import dev.thalweg.ephemeral.EphemeralStore;
import dev.thalweg.eventgraph.Authorship;
import dev.thalweg.eventgraph.EventId;
import dev.thalweg.eventgraph.RichText;
import dev.thalweg.eventgraph.TextDocument;
import dev.thalweg.eventgraph.TextHistory;
import dev.thalweg.eventgraph.internal.TextJson;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.platform.Subscription;
import dev.thalweg.platform.Timers;
import dev.thalweg.replication.StreamExtent;
import dev.thalweg.sync.internal.LocalReplica;
import dev.thalweg.text.CollaborativeText;
import dev.thalweg.text.TextEdit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/** A user's replica of a text: it stores the edits of its editor and exchanges events with all other replicas. */
/*
 * Events are stored before they are sent. Each page edits under a new agent. The "own" events of a replica are those
 * of all its agents, numbered in the order in which they were made.
 *
 * A replica that goes online sends its version vector. Replicas with more events send them, and those with fewer
 * request them. From then on, new events are sent immediately. After merging events, a replica sends its version vector
 * with a short delay and without a request: this acknowledges the events to their author. If that vector contains
 * events that another replica never received, for example because they came from the service, it requests them.
 */
final class TextReplica {
    private static final double ACKNOWLEDGE_AFTER = 120;
    private static final double SAVE_STATE_AFTER = 1_000;

    private final TextDocument document;
    private final TextHistory history;
    private final RichText text;
    private final ReplicaStorage storage;
    private final Timers timers;
    private final Transport transport;
    private final View view;
    private final Carets carets;
    /* For each agent of this replica: the number of own events before its first one. */
    private final Map<String, Integer> offsets = new HashMap<>();
    /* The number of own events that another replica is known to have, and the number of own events in the journal. */
    private int shared;
    private int ownStored;
    private boolean online;
    private final LocalReplica replica;
    /* The own events that were stored last, and can now be sent. */
    private JsonArray stored = JsonArray.of();
    private @Nullable Subscription acknowledgement;
    private @Nullable Subscription sharingState;
    /* A version vector of another replica with more events than this one. */
    private Map<String, Integer> ahead = Map.of();
    /* The minimum of the version vectors of all replicas that requested events before this one had stored its own. */
    private @Nullable Map<String, Integer> asked;

    /** Sends messages to the other replicas. */
    interface Transport {
        /** Broadcasts a message to all online replicas in this browser. */
        void send(String message);

        /** Sends an entry to the replicas of other browsers. It is already in this replica's ephemeral store. */
        void present(String namespace, String key, EphemeralEntry entry);

        /** Another replica of this browser is online. */
        void peerSeen(String agent);

        /** {@link TextReplica#stored} increased, so that more events can be sent. */
        void stored();
    }

    /** Displays a replica. */
    interface View {
        /** A range is pending until another replica has all own events before the number {@code behind}. */
        void pending(int from, int to, int behind);

        /** Another replica has all own events before a number. */
        void shared(int next);

        /** The carets of other users changed. */
        void moved();

        /** A value that {@link TextReplica} returns changed. */
        void stateChanged();

        /** Reports a problem to the user. */
        void failed(String message);
    }

    /**
     * Creates a replica of a loaded document.
     *
     * @param stored the number of its events in the journal
     */
    TextReplica(TextDocument document, int stored, ReplicaStorage.SharingState sharingState, ReplicaStorage storage,
            Timers timers, Transport transport,
            View view) {
        this.document = document;
        replica = new LocalReplica(document, stored, this::store, timers, new Storage());
        this.storage = storage;
        this.timers = timers;
        this.transport = transport;
        this.view = view;
        history = new TextHistory(document);
        text = new RichText(history);
        carets = new Carets(document.agent(), timers, transport, this::notifyChanged);
        shared = sharingState.shared();
        online = sharingState.online();
        numberOwnEvents();
        ownStored = stored == 0 ? 0 : ofThisPage();
    }

    private void numberOwnEvents() {
        Map<String, Integer> versions = document.versionVector();
        Map<Integer, String> earlier = new TreeMap<>();
        for (String other : versions.keySet()) {
            if (!other.equals(agent()) && ReplicaLoader.replicaOf(other).equals(ReplicaLoader.replicaOf(agent()))) {
                earlier.put(document.graph().find(new EventId(other, 0)), other);
            }
        }
        int before = 0;
        for (String other : earlier.values()) {
            offsets.put(other, before);
            before += versions.getOrDefault(other, 0);
        }
        offsets.put(agent(), before);
    }

    private int ofThisPage() {
        return document.versionVector().getOrDefault(agent(), 0);
    }

    /**
     * Stores events that are not stored yet, and starts synchronizing if the replica is online. Connect the editor
     * first, so that it shows an edit before the view marks it as pending.
     */
    void start() {
        var _ = text.collaborative().subscribe(this::changed);
        replica.changed();
        if (online) {
            join();
        }
    }

    String agent() {
        return document.agent();
    }

    /** Returns the document for reading. Edits and merges go through {@link #text}. */
    TextDocument document() {
        return document;
    }

    RichText text() {
        return text;
    }

    TextHistory history() {
        return history;
    }

    /** Returns the ephemeral store. If other code merges entries into it, it must call {@link #notifyChanged}. */
    EphemeralStore presence() {
        return carets.store();
    }

    /** Returns the number of the text's events in the journal. */
    int stored() {
        return replica.stored();
    }

    boolean isOnline() {
        return online;
    }

    /** Returns the number of events that this replica created. */
    int own() {
        return offsets.getOrDefault(agent(), 0) + ofThisPage();
    }

    /** Returns the number of own events that another replica has. */
    int shared() {
        return Math.min(own(), shared);
    }

    /** Returns a number below which another replica has the events of an agent. */
    int sharedOf(String agent) {
        Integer offset = offsets.get(agent);
        return offset == null ? Integer.MAX_VALUE : shared - offset;
    }

    /** Returns the number of events of this replica that another one is missing. */
    int countMissingIn(TextReplica other) {
        Map<String, Integer> theirs = other.document.versionVector();
        int count = 0;
        for (Map.Entry<String, Integer> version : document.versionVector().entrySet()) {
            count += Math.max(0, version.getValue() - theirs.getOrDefault(version.getKey(), 0));
        }
        return count;
    }

    /** Reports the pending ranges of the current text. */
    void pendingRanges(RangeConsumer ranges) {
        int at = 0;
        for (Authorship each : history.blame(0, document.length())) {
            EventId first = each.first();
            int own = Math.min(each.length(), Math.max(0, sharedOf(first.agent()) - first.sequence()));
            if (own < each.length()) {
                ranges.take(at + own, at + each.length(),
                        offsets.getOrDefault(first.agent(), 0) + first.sequence() + each.length());
            }
            at += each.length();
        }
    }

    /** Receives ranges, see {@link View#pending}. */
    interface RangeConsumer {
        void take(int from, int to, int behind);
    }

    /** Whether all events are in the journal. */
    boolean isStored() {
        return replica.isStored();
    }

    private void changed(CollaborativeText.Changed change) {
        if (!change.local()) {
            // The editor may have delayed the merge.
            merged();
            return;
        }
        int at = 0;
        for (TextEdit edit : change.edits()) {
            switch (edit) {
                case TextEdit.Retain retain -> at += retain.length();
                case TextEdit.Insert insert -> {
                    view.pending(at, at + insert.text().length(), own());
                    at += insert.text().length();
                }
                case TextEdit.Delete delete -> {}
            }
        }
        replica.changed();
        view.stateChanged();
    }

    /** Notifies the view that carets or other values changed. */
    void notifyChanged() {
        view.moved();
        view.stateChanged();
    }

    private void store(byte[] events, Outcome<StreamExtent> outcome) {
        Map<String, Integer> before = document.versionVector();
        int own = ofThisPage();
        before.put(agent(), ownStored);
        JsonArray fresh = TextJson.runs(document, before);
        storage.save(events, Outcome.then(outcome, extent -> {
            ownStored = own;
            stored = fresh;
            outcome.succeeded(extent);
        }));
    }

    /* Sends events once they are stored. */
    private final class Storage implements LocalReplica.Listener {
        @Override
        public void stored(StreamExtent extent) {
            transport.stored();
            if (online && stored.size() > 0) {
                transport.send(Message.events(agent(), stored));
            }
            if (replica.isStored()) {
                storage.compact(extent, document);
                sendRequestedEvents();
            }
            view.stateChanged();
        }

        @Override
        public void failed(Failure failure) {
            view.failed("New edits are not stored yet, and not sent to others: " + failure.message());
        }
    }

    /** Switches between online and offline. */
    void setOnline(boolean on) {
        if (on == online) {
            return;
        }
        if (on) {
            online = true;
            join();
        } else {
            leave();
            online = false;
        }
        saveSharingState();
        view.moved();
        view.stateChanged();
    }

    private void join() {
        transport.send(Message.has(agent(), document.versionVector(), Message.Wish.EXCHANGE));
        carets.publish();
    }

    /** Notifies other replicas that this one leaves. Does nothing offline. */
    void leave() {
        if (online) {
            carets.leave();
        }
    }

    /** Sets the user's selection, in the form that the editor's binding gives it. */
    void select(JsonValue selection) {
        carets.select(selection, online);
    }

    /** Returns the number of other replicas that are online, or 0 if this one is offline. */
    int others() {
        return online ? carets.others() : 0;
    }

    /** Returns the selections of other users by agent, or none if this replica is offline. */
    Map<String, JsonValue> selections() {
        return online ? carets.selections() : Map.of();
    }

    /** Processes a message of another replica. Offline, messages are ignored. */
    void receive(String json) {
        if (!online) {
            return;
        }
        try {
            Message message = Message.read(json);
            if (!message.from().equals(agent())) {
                transport.peerSeen(message.from());
                take(message);
            }
        } catch (ProtocolException e) {
            view.failed("A message of another replica cannot be read: " + e.getMessage());
        }
    }

    private void take(Message message) throws ProtocolException {
        switch (message) {
            case Message.Has has -> take(has);
            case Message.Events events -> {
                var _ = text.merge(text.read(events.runs()));
                merged();
            }
            case Message.Presence told -> {
                if (carets.merge(told.state())) {
                    notifyChanged();
                }
            }
        }
    }

    /** Merges the events of a closed replica. Does nothing offline. */
    void mergeClosed(List<byte[]> events) {
        for (byte[] each : online ? events : List.<byte[]>of()) {
            int before = document.graph().size();
            try {
                var _ = text.merge(each);
                if (document.graph().size() > before) {
                    merged();
                }
            } catch (ProtocolException e) {
                view.failed("Part of a closed tab's edits cannot be read: " + e.getMessage());
            }
        }
    }

    /** Stores and acknowledges remote events that were merged into the document. */
    void merged() {
        replica.changed();
        acknowledge();
        notifyChanged();
    }

    /**
     * Records which of the own events another replica has.
     *
     * @param events returns how many events of an agent it has
     */
    void sharedWith(ToIntFunction<String> events) {
        int next = 0;
        for (Map.Entry<String, Integer> offset : offsets.entrySet()) {
            int count = events.applyAsInt(offset.getKey());
            next = count == 0 ? next : Math.max(next, offset.getValue() + count);
        }
        int theirs = Math.min(own(), next);
        if (theirs > shared) {
            shared = theirs;
            scheduleSharingState();
            view.shared(shared);
            view.stateChanged();
        }
    }

    private void take(Message.Has has) {
        sharedWith(agent -> has.versions().getOrDefault(agent, 0));
        if (has.wish() == Message.Wish.NONE) {
            if (isMore(has.versions(), document.versionVector())) {
                // The events may have arrived there over the service, which this replica may not be able to reach.
                ahead = has.versions();
                acknowledge();
            }
            return;
        }
        Map<String, Integer> before = asked;
        asked = before == null ? new TreeMap<>(has.versions()) : least(before, has.versions());
        if (replica.isStored()) {
            sendRequestedEvents();
        }
        if (has.wish() == Message.Wish.EXCHANGE) {
            if (isMore(has.versions(), document.versionVector())) {
                transport.send(Message.has(agent(), document.versionVector(), Message.Wish.EVENTS));
            }
            transport.send(Message.presence(agent(), carets.state()));
        }
    }

    /* Sends the events that other replicas requested. */
    private void sendRequestedEvents() {
        Map<String, Integer> versions = asked;
        asked = null;
        if (versions != null && online && isMore(document.versionVector(), versions)) {
            transport.send(Message.events(agent(), TextJson.runs(document, versions)));
        }
    }

    private static boolean isMore(Map<String, Integer> versions, Map<String, Integer> than) {
        for (Map.Entry<String, Integer> version : versions.entrySet()) {
            if (version.getValue() > than.getOrDefault(version.getKey(), 0)) {
                return true;
            }
        }
        return false;
    }

    private static Map<String, Integer> least(Map<String, Integer> some, Map<String, Integer> others) {
        Map<String, Integer> least = new TreeMap<>();
        some.forEach((agent, count) -> least.put(agent, Math.min(count, others.getOrDefault(agent, 0))));
        return least;
    }

    /* The delay combines the acknowledgements of several messages. Events that are still missing then are requested. */
    private void acknowledge() {
        if (acknowledgement == null) {
            acknowledgement = timers.schedule(ACKNOWLEDGE_AFTER, () -> {
                acknowledgement = null;
                boolean lacking = document.waiting() > 0 || isMore(ahead, document.versionVector());
                ahead = Map.of();
                if (online) {
                    transport.send(Message.has(agent(), document.versionVector(),
                            lacking ? Message.Wish.EVENTS : Message.Wish.NONE));
                }
            });
        }
    }

    private void scheduleSharingState() {
        if (sharingState == null) {
            sharingState = timers.schedule(SAVE_STATE_AFTER, this::saveSharingState);
        }
    }

    private void saveSharingState() {
        Subscription later = sharingState;
        if (later != null) {
            later.cancel();
            sharingState = null;
        }
        storage.save(new ReplicaStorage.SharingState(shared, online));
    }
}
