package dev.thalweg.dds.tree.internal;

import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonNumber;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.json.internal.Fault;
import java.util.ArrayList;
import org.jspecify.annotations.Nullable;

/** Decodes the names in the changes of one commit. */
final class Wire {
    static final String GENERIC = "ModularEditBuilder.Generic";
    private static final int MAX_ID = Integer.MAX_VALUE - BatchReader.MAX_COUNT;

    final Revisions revisions;
    final Commit commit;
    /** The session of negative ids. */
    final Session author;

    Wire(Revisions revisions, Commit commit) {
        this.revisions = revisions;
        this.commit = commit;
        author = commit.revision.session;
    }

    static JsonArray tuple(JsonValue json, int minimum, String what) throws ProtocolException {
        JsonArray array = JsonCasts.array(json, what);
        if (array.size() < minimum) {
            throw new ProtocolException(what + " must have " + minimum + " elements, was " + json.toJson());
        }
        return array;
    }

    /** Returns the version of a format whose known versions begin at 1. */
    static int version(JsonObject json, String what, int newest) throws ProtocolException {
        JsonValue version = json.require("version");
        double number = version instanceof JsonNumber known ? known.value() : 0;
        if (number < 1 || number > newest || number != (int) number) {
            throw faultOfUnknown(version)
                    .exception(what + " has version " + version.toJson() + "; known are 1 to " + newest);
        }
        return (int) number;
    }

    /** Returns whether another program may know a version. Fluid has strings for the formats that it has not released. */
    static Fault faultOfUnknown(JsonValue version) {
        return version instanceof JsonString || version instanceof JsonNumber number && number.value() >= 1
                ? Fault.UNSUPPORTED
                : Fault.MALFORMED;
    }

    static int localId(JsonValue json) throws ProtocolException {
        return JsonCasts.integer(json, "a local id", -1, MAX_ID);
    }

    /** Decodes a revision, which is that of the commit if it is absent. */
    Revision revision(@Nullable JsonValue json) throws ProtocolException {
        if (json == null) {
            return commit.revision;
        }
        Revision revision = revisions.read(json, author);
        if (commit.mentions.isEmpty()) {
            commit.mentions = new ArrayList<>(2);
        }
        commit.mentions.add(revision);
        return revision;
    }

    /** Decodes a local id of the commit, or a pair of a local id and a revision. */
    Name name(JsonValue json) throws ProtocolException {
        if (json instanceof JsonNumber) {
            return commit.revision.name(localId(json));
        }
        JsonArray pair = tuple(json, 2, "an id");
        return revision(pair.get(1)).name(localId(pair.get(0)));
    }

    /** Returns the id of an effect, or the name in one of its members if it has that. */
    Name name(JsonObject effect, @Nullable String member) throws ProtocolException {
        JsonValue other = member == null ? null : effect.get(member);
        return other != null ? name(other) : revision(effect.get("revision")).name(localId(effect.require("id")));
    }

    /** Returns a later name of a range. */
    static Name plus(Name first, int offset) {
        return offset == 0 ? first : first.revision.name(first.id + offset);
    }
}
