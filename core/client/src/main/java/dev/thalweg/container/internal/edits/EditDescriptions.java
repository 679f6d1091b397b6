package dev.thalweg.container.internal.edits;

import dev.thalweg.container.Quorum;
import dev.thalweg.container.internal.connection.Connection;
import dev.thalweg.container.internal.connection.QuorumState;
import dev.thalweg.container.internal.format.EditMarks;
import dev.thalweg.dds.EditPlace;
import dev.thalweg.dds.internal.ChannelDriver;
import dev.thalweg.dds.internal.EncodedPlaces;
import dev.thalweg.dds.internal.PlacingKernel;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.protocol.Client;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Finds the places of a container's pending edits, and the users whose work these meet. */
/*
 * A container gets this object with its first reader of unsent edits. The class is not final, so that TeaVM can omit it from
 * programs without one.
 */
public class EditDescriptions {
    private final QuorumState quorum;
    private final Connection connection;
    /* The user of the latest operation that has arrived while edits were pending, or null. */
    private @Nullable JsonValue sender;

    EditDescriptions(QuorumState quorum, Connection connection) {
        this.quorum = quorum;
        this.connection = connection;
    }

    /** Called for an operation of another client, which may have left later. Returns its user, if that is known. */
    public @Nullable JsonValue received(String clientId) {
        Quorum.Member member = quorum.member(clientId);
        sender = null;
        if (member != null && !member.client().userId().isEmpty()) {
            JsonObject user = userOf(member.client());
            sender = user.value(0).equals(connection.user.get("id")) ? user.with("self", JsonValue.of(true)) : user;
        }
        return sender;
    }

    /** Returns how a place names the user of a client. */
    public static JsonObject userOf(Client client) {
        return JsonObject.of("id", JsonValue.of(client.userId()), "name",
                JsonValue.of(StoredOperation.string(client.user(), "name")));
    }

    /** Keeps the places that a pending edit of a tree has now. Unless {@code again}, earlier ones stay. */
    public void note(PendingOp operation, boolean again) {
        if (operation instanceof PendingOp.Edit edit && (again || edit.marks().places == null)
                && placing(edit.owner()) != null) {
            edit.marks().places = inPresentView(edit);
        }
    }

    /** Returns the places of an edit with their parts and users, and without the values of a secret. */
    List<EditPlace> places(PendingOp.Edit edit, int moment) {
        EditMarks marks = edit.marks();
        List<EditPlace> found = moment == UnsentEdits.WITHDRAWAL && placing(edit.owner()) != null ? marks.places
                : inPresentView(edit);
        List<EditPlace> places = new ArrayList<>();
        for (EditPlace place : found == null ? List.<EditPlace>of() : found) {
            JsonObject json = inPart(place, edit.owner()).toJson();
            Set<JsonValue> users = moment == UnsentEdits.DELETION && sender != null ? Set.of(sender)
                    : marks.met == null ? null : marks.met.get(place.subject());
            if (users != null) {
                json = json.with(UnsentEdits.USERS, new JsonArray(new ArrayList<>(users)));
            }
            places.add(place.with(marks.secret ? EditMarks.without(EditMarks.without(json, "value"), "replaced")
                    : json));
        }
        return places;
    }

    /** Returns the places of a pending edit as its kernel or its operation tells them. */
    public static List<EditPlace> inPresentView(PendingOp.Edit edit) {
        PlacingKernel kernel = placing(edit.owner());
        return kernel == null ? EncodedPlaces.of(edit.operation().toJson()) : kernel.places(edit.operation());
    }

    /** Returns a place with the key of its channel, if that is an initial object. */
    public static EditPlace inPart(EditPlace place, @Nullable Channel channel) {
        String part = channel == null ? null : channel.key();
        return part == null ? place : place.with(place.toJson().with("part", JsonValue.of(part)));
    }

    private static @Nullable PlacingKernel placing(Channel channel) {
        return channel.quarantine() == null ? ChannelDriver.placing(channel.object()) : null;
    }
}
