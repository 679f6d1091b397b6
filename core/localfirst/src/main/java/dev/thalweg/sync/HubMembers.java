package dev.thalweg.sync;

import dev.thalweg.ephemeral.EphemeralMerge;
import dev.thalweg.ephemeral.EphemeralState;
import dev.thalweg.ephemeral.EphemeralStore;
import dev.thalweg.eventgraph.DocumentKind;
import dev.thalweg.eventgraph.EventRun;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.platform.Failure;
import dev.thalweg.sync.internal.HubMessages;
import dev.thalweg.sync.internal.MessageSize;
import dev.thalweg.sync.internal.PersistedDocument;
import dev.thalweg.sync.internal.Relay;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** The subscribers of a hub and their presence. */
final class HubMembers {
    /* The number of tombstones that are retained while a document is unloaded. */
    private static final int MAX_DEPARTURES = 100;
    /* Each connection needs its own binary message. Events of more characters are sent as one text that all share. */
    private static final double MAX_BINARY = 16 * 1024;

    private final HubSettings settings;
    private final Set<HubMember> members = new LinkedHashSet<>();
    private final Relay relay = new Relay();
    private final PresenceBroadcast changes = new PresenceBroadcast(members);
    private EphemeralStore presence;

    HubMembers(HubSettings settings) {
        this.settings = settings;
        presence = noPresence(settings);
    }

    private static EphemeralStore noPresence(HubSettings settings) {
        return new EphemeralStore("hub", settings.presence(), settings.maxPresence(), settings.maxPeerPresence());
    }

    int size() {
        return members.size() + relay.size();
    }

    Relay relay() {
        return relay;
    }

    EphemeralStore presence() {
        return presence;
    }

    void clearPresence() {
        presence = noPresence(settings);
    }

    /** Returns the latest tombstones of presence. */
    EphemeralState departures() {
        return presence.departures(MAX_DEPARTURES);
    }

    void add(HubMember member, boolean withSnapshot) {
        changes.flush();
        members.add(member);
        if (withSnapshot) {
            member.send(HubMessages.snapshot(presence.state()).toJson());
        }
    }

    /** Processes a message from a subscriber, see {@link HubMember#received}. */
    void received(HubMember member, String text, double now) throws ProtocolException {
        presence.advance(now);
        EphemeralState update = HubMessages.readUpdate(JsonValue.parse(text), member.peer(), now);
        presence.permitGrowth(settings.refusal().get() == null);
        EphemeralMerge merge = presence.mergeIfSpace(update);
        if (merge == null) {
            // The subscriber receives an update that reverts its own, and stays connected.
            EphemeralState undo = presence.undo(update);
            changes.flush();
            member.send(HubMessages.diff(undo).toJson());
            merge = presence.mergeIfSpace(undo);
        }
        if (merge != null && !merge.fresh().isEmpty()) {
            changes.add(member, merge.fresh(), text.length(), now);
        }
    }

    /** Removes a subscriber. If it was the last one of its peer, removes the peer's presence, too. */
    void leave(HubMember member) {
        if (!members.remove(member)) {
            return;
        }
        changes.flush();
        List<HubMember> same = new ArrayList<>(members);
        same.removeIf(other -> !other.peer().equals(member.peer()));
        if (same.isEmpty()) {
            int clock = presence.hasOf(member.peer())
                    ? presence.leave(member.peer()).fresh().left().getOrDefault(member.peer(), 0) : 0;
            String text = HubMessages.left(member.peer(), clock).toJson();
            for (HubMember other : List.copyOf(members)) {
                other.send(text);
            }
        }
    }

    /** Sends events to all subscribers except those of one peer; to all if {@code exceptFor} is empty. */
    void broadcast(DocumentKind kind, List<EventRun> runs, String exceptFor) {
        changes.flush();
        boolean small = MessageSize.size(runs) <= MAX_BINARY;
        String text = null;
        for (HubMember member : List.copyOf(members)) {
            if ((exceptFor.isEmpty() || !member.peer().equals(exceptFor))
                    && !(small && kind == member.kind() && member.sendBinary(runs))) {
                text = text == null ? HubMessages.events(kind, runs).toJson() : text;
                member.send(text);
            }
        }
    }

    /** Ends all subscriptions. */
    void close(Failure why) {
        changes.flush();
        relay.close(why);
        for (HubMember member : List.copyOf(members)) {
            member.close(why);
        }
    }

    /** Closes subscribers that expect another kind of document. */
    void closeOthers(PersistedDocument<?> document) {
        for (HubMember member : List.copyOf(members)) {
            DocumentKind kind = member.kind();
            if (kind != null && kind != document.kind()) {
                member.close(HubDocument.otherKind(document, kind));
            }
        }
    }
}
