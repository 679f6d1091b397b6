package dev.thalweg.history.internal;

import dev.thalweg.container.Resolved;
import dev.thalweg.container.internal.replica.ContainerReplica;
import dev.thalweg.dds.Handle;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.text.TextEdit;
import java.util.ArrayList;
import java.util.List;

/**
 * A text at two points, and the edits between them.
 *
 * @param edits as in the response of the route for changes, with only the changes of this text
 */
public record TextChanges(List<TextEdit> earlier, List<JsonObject> edits, List<TextEdit> later) {
    /** Writes changes as HTML. The module for rich text provides it as a service of {@link java.util.ServiceLoader}. */
    public interface Writer {
        /** Returns an HTML fragment in which all text is escaped. */
        String toHtml(TextChanges changes) throws ProtocolException;
    }

    /** Reads what the arguments {@code from}, {@code to} and {@code text} of a request name. */
    public static <X extends Exception> TextChanges read(HistoryReplicas<X> replay, JsonObject arguments)
            throws X, ProtocolException, HistoryException {
        String name = arguments.string("text");
        int from = Points.read(replay.source(), arguments, "from");
        int to = Points.read(replay.source(), arguments, "to");
        ContainerReplica later = replay.replicaAt(to);
        Handle named = name.startsWith("/") && name.length() > 1 ? new Handle(name) : later.parts().roots().get(name);
        if (named == null || !(later.container().resolve(named) instanceof Resolved.Structure found
                && found.object() instanceof SharedString string)) {
            throw new HistoryException(400, "The document has no text '" + name + "' at the point " + to);
        }
        Handle text = later.container().handle(string);
        List<TextEdit> contents = string.collaborative().contents();
        List<JsonObject> edits = new ArrayList<>();
        for (int next = from; next >= 0;) {
            JsonObject page = replay.changes(next, to, null);
            for (JsonValue edit : page.array("edits").values()) {
                addChanges(JsonCasts.object(edit, "edit"), text, edits);
            }
            next = page.optionalInteger("next", 0, to, -1);
        }
        return new TextChanges(contents(replay.replicaAt(from).container().resolve(text)), edits, contents);
    }

    /** Returns the contents of a text. One that does not exist yet is empty. */
    public static List<TextEdit> contents(Resolved text) {
        return text instanceof Resolved.Structure found && found.object() instanceof SharedString string
                ? string.collaborative().contents()
                : List.of();
    }

    private static void addChanges(JsonObject edit, Handle text, List<JsonObject> edits) throws ProtocolException {
        JsonValue path = JsonValue.of(text.path());
        List<JsonValue> own = new ArrayList<>(edit.array("changes").values());
        own.removeIf(change -> !(change instanceof JsonObject members && path.equals(members.get("structure"))));
        if (!own.isEmpty()) {
            edits.add(edit.with("changes", new JsonArray(own)));
        }
    }
}
