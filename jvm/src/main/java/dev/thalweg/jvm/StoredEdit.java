package dev.thalweg.jvm;

import dev.thalweg.dds.Handle;
import dev.thalweg.history.internal.HistoryReplicas;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.jvm.internal.client.HistoryJson;
import dev.thalweg.rules.Change;
import dev.thalweg.rules.Parent;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What one user has changed at once. See {@link ThalwegClient#changes}.
 *
 * <p>Applying the changes of {@link ThalwegClient#changes} in order to the earlier state gives the later one:
 *
 * <ul>
 * <li>Positions and indexes refer to the state after the previous change, whatever was concurrent.
 * <li>A node that was set, inserted, moved or removed is one change, with its whole content in {@code before} and
 *     {@code after}. If an earlier change of the same edit has moved an element out of the node, {@code before} still
 *     contains that element.
 * <li>When a handle is stored, the whole content of its data structure follows as changes below the path of the handle.
 * <li>A change of the kind {@code OTHER} has no values. It stands for an edit of a removed node, or of a data structure
 *     whose changes are not described, such as a queue. Compare such a structure with {@code openAt}.
 * <li>An edit that concurrent ones have left without an effect is not listed.
 * </ul>
 *
 * <p>If {@code from} is a named version before {@code oldest}, the first edit has the net effect of the deleted
 * operations, and its user has an empty id and name. It leads to {@code oldest}, or to {@code to} if that is an earlier
 * named version. It is the result of comparing the two states: texts by lines and words, trees by identifiers and
 * content, and matrices by their cells.
 *
 * <h2>Changes of one node</h2>
 *
 * <p>{@link ThalwegClient#changesOfNode} lists the insertion, the moves and the removal of the node. It lists the
 * changes of its fields, of the nodes in it and of the structures behind their handles, also after the node was
 * removed. If a node moves into it or out of it, both changes of the move are listed.
 *
 * <p>It leaves out the insertion, move, replacement or removal of a node around it, because that change has the content
 * of other nodes. It also leaves out comments, and the entries of a map whose key is the identifier, because these are
 * in other parts. The anchor of a comment on the node's text is listed.
 *
 * <p>Paths are those in the whole document, so their indexes also shift by changes that are not listed.
 *
 * @param sequenceNumber the point after it
 * @param time           when the service has received it
 * @param changes        in the order in which they apply. Their values can be read at any time
 */
public record StoredEdit(int sequenceNumber, Instant time, Author user, List<Change> changes) {
    /** Copies the list. */
    public StoredEdit {
        changes = List.copyOf(changes);
    }

    /** Returns the same edit with only some of its changes, for {@link ThalwegClient#revertRequest}. */
    public StoredEdit only(Change... some) {
        return new StoredEdit(sequenceNumber, time, user, List.of(some));
    }

    static StoredEdit read(JsonObject json) throws ProtocolException {
        return new StoredEdit(HistoryJson.point(json, "sequenceNumber"), HistoryJson.time(json, "time"),
                Author.read(json.object("user")), HistoryJson.list(json, "changes", StoredEdit::change));
    }

    static Change change(JsonObject json) throws ProtocolException {
        String structure = json.optionalString("structure");
        return new StoredChange(json.string("part"), HistoryJson.strings(json, "path"),
                structure == null ? null : new Handle(structure), json.optionalBool("listsContent", false),
                HistoryReplicas.kind(json.string("kind")), json.optionalInteger("position", 0, Integer.MAX_VALUE, -1),
                json.get("before"), json.get("after"),
                json.has("identifiers") ? HistoryJson.strings(json, "identifiers") : List.of(),
                parent(json.optionalObject("oldParent")), parent(json.optionalObject("newParent")));
    }

    private static @Nullable Parent parent(@Nullable JsonObject json) throws ProtocolException {
        return json == null ? null : new Parent(HistoryJson.strings(json, "path"), json.optionalString("id"));
    }

    private record StoredChange(String part, List<String> path, @Nullable Handle structure, boolean listsContent,
            Kind kind, int position, @Nullable JsonValue before, @Nullable JsonValue after, List<String> identifiers,
            @Nullable Parent oldParent, @Nullable Parent newParent) implements Change {}
}
