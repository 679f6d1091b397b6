package dev.thalweg.rules.internal;

import dev.thalweg.container.ContainerEvent;
import dev.thalweg.container.internal.replica.ContainerReplica;
import dev.thalweg.dds.Handle;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.platform.Subscription;
import dev.thalweg.protocol.Client;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.protocol.internal.WriteScopes;
import dev.thalweg.rules.internal.HandleIndex.LastPlace;
import dev.thalweg.rules.internal.HandleIndex.Target;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Lets a replica that is loaded again know where the structures were to which nothing refers any more, so that it decides
 * like the replica before it.
 */
/*
 * The ChangeRecorder learns these places from the messages. So it must start at a point that only the document
 * determines, and pass its knowledge on through summaries. It starts with the summary if the document has rules, and
 * otherwise when it gets a structure that is no part, or when the first client with a limited token joins. Other documents
 * do not pay for it.
 *
 * The blob `gc/places` has the structures that have never had a place, and where the others were when their handles
 * were removed. Clients drop it or copy it with an outdated number, and the service adds it to their summaries.
 *
 *   {"sequenceNumber": N, "new": [PATH],
 *    "former": [{"target": PATH, "holder": PATH, "path": […], "identifiers": […]}]}
 */
public final class LastPlaces {
    private final ContainerReplica replica;
    /* Whether the next replica could not tell from the document that it must start with the summary. */
    private boolean limited;
    private @Nullable ChangeRecorder recorder;

    private LastPlaces(ContainerReplica replica) {
        this.replica = replica;
    }

    /**
     * Starts to follow a replica that has the state of its summary.
     *
     * @param ruled whether the document has rules
     */
    public static void follow(ContainerReplica replica, boolean ruled) {
        LastPlaces places = new LastPlaces(replica);
        JsonObject stored = replica.keepPlaces(places::write);
        places.limited = !ruled && (stored != null || replica.container().quorum().members().values().stream()
                .anyMatch(member -> isLimited(member.client())));
        if (ruled || places.limited || replica.hasFurtherStructures()) {
            places.read(stored == null ? JsonObject.EMPTY : stored);
            return;
        }
        Subscription _ = replica.container().subscribe(event -> {
            places.limited |= event instanceof ContainerEvent.QuorumChanged member && isLimited(member.client());
            if (places.limited || event instanceof ContainerEvent.DataStoreAttached
                    || event instanceof ContainerEvent.ChannelAttached) {
                places.recorder = ChangeRecorder.of(replica);
            }
        });
    }

    private static boolean isLimited(Client client) {
        return WriteScopes.allowAny(client.scopes()) && !Scopes.contain(client.scopes(), Scopes.WRITE);
    }

    private void read(JsonObject stored) {
        ChangeRecorder started = ChangeRecorder.of(replica);
        recorder = started;
        try {
            for (String path : stored.optionalArray("new").strings()) {
                Target target = started.target(new Handle(path));
                if (target != null) {
                    target.added = true;
                }
            }
            for (JsonValue value : stored.optionalArray("former").values()) {
                JsonObject place = JsonCasts.object(value, "a former place");
                Handle handle = new Handle(place.string("target"));
                Target target = started.target(handle);
                Target holder = started.target(new Handle(place.string("holder")));
                if (target != null && holder != null) {
                    HandleIndex.erased(target, holder, handle,
                            new LastPlace(place.array("path").strings(), place.array("identifiers").strings()));
                }
            }
        } catch (ProtocolException | IllegalArgumentException damaged) {
            // The other places stay unknown, which permits less.
        }
    }

    /* After a limited token, even an empty object tells the next replica to start with the summary. */
    private @Nullable JsonObject write() {
        if (recorder == null) {
            return null;
        }
        Map<Target, Handle> targets = recorder.targets();
        List<String> added = new ArrayList<>();
        List<JsonValue> former = new ArrayList<>();
        targets.forEach((target, handle) -> {
            if (target.added && List.of().equals(HandleIndex.locations(target, false))) {
                added.add(handle.path());
            }
            HandleIndex.lastPlaces(target, (holder, place) -> {
                Handle holding = targets.get(holder);
                if (holding != null) {
                    former.add(JsonObject.builder().put("target", handle.path()).put("holder", holding.path())
                            .put("path", JsonArray.ofStrings(place.path()))
                            .put("identifiers", JsonArray.ofStrings(place.identifiers())).build());
                }
            });
        });
        return !limited && added.isEmpty() && former.isEmpty() ? null
                : JsonObject.of("new", JsonArray.ofStrings(added), "former", new JsonArray(former));
    }
}
