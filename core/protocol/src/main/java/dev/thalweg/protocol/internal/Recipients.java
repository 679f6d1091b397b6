package dev.thalweg.protocol.internal;

import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonNull;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The clients that receive a signal. A signal names them in {@code targetClientId} (one client),
 * {@code targetedClients} (several) or {@code ignoredClients} (everyone else). If it has more than one of these, all of
 * them must hold.
 */
public final class Recipients {
    /** All clients of the document, the sender included. */
    public static final Recipients EVERYONE = new Recipients(null, Set.of());

    private static final String TARGET = "targetClientId";
    private static final String TARGETED = "targetedClients";
    private static final String IGNORED = "ignoredClients";

    private final @Nullable Set<String> only;
    private final Set<String> except;

    private Recipients(@Nullable Set<String> only, Set<String> except) {
        this.only = only;
        this.except = except;
    }

    /** Returns the recipients that consist of one client. */
    public static Recipients only(String clientId) {
        return new Recipients(Set.of(clientId), Set.of());
    }

    /** Decodes the recipients of a submitted signal. */
    public static Recipients read(JsonObject signal) throws ProtocolException {
        Set<String> only = ids(signal, TARGETED);
        Set<String> except = ids(signal, IGNORED);
        JsonValue target = signal.get(TARGET);
        if (target != null && target != JsonNull.NULL) {
            String clientId = JsonCasts.string(target, TARGET);
            only = only == null || only.contains(clientId) ? Set.of(clientId) : Set.of();
        }
        return only == null && except == null ? EVERYONE : new Recipients(only, except == null ? Set.of() : except);
    }

    /** Returns the JSON form, which {@link #read} decodes. */
    public JsonObject toJson() {
        return JsonObject.builder()
                .putIfPresent(TARGETED, only == null ? null : JsonArray.ofStrings(List.copyOf(only)))
                .putIfPresent(IGNORED, except.isEmpty() ? null : JsonArray.ofStrings(List.copyOf(except))).build();
    }

    /** Returns whether a submitted signal names recipients in any form. */
    public static boolean named(JsonObject signal) {
        return signal.get(TARGET) != null || signal.get(TARGETED) != null || signal.get(IGNORED) != null;
    }

    private static @Nullable Set<String> ids(JsonObject signal, String field) throws ProtocolException {
        JsonValue list = signal.get(field);
        if (list == null || list == JsonNull.NULL) {
            return null;
        }
        if (!(list instanceof JsonArray array)) {
            throw new ProtocolException(field + " must be a list of client ids");
        }
        Set<String> ids = new HashSet<>();
        for (JsonValue id : array.values()) {
            ids.add(JsonCasts.string(id, field));
        }
        return ids;
    }

    /** Returns whether a client receives the signal. */
    public boolean include(String clientId) {
        return (only == null || only.contains(clientId)) && !except.contains(clientId);
    }
}
