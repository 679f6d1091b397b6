package dev.thalweg.embedded.internal.tenants;

import dev.thalweg.json.JsonObject;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.server.Limit;
import java.util.EnumMap;
import java.util.Map;
import java.util.TreeMap;

/**
 * A record of the registry, which replaces the earlier ones with its id.
 *
 * @param salt tells the tenants apart that have had the same id, and gives them different keys
 * @param quota the limits that differ from those of the service
 */
public record StoredTenant(String id, String salt, State state, Map<Limit, Long> quota) {
    /** The stages in the life of a tenant. */
    public enum State {
        ACTIVE,
        SUSPENDED,
        DELETING,
        DELETED
    }

    public StoredTenant {
        quota = Map.copyOf(quota);
    }

    /** Returns a copy in another state. */
    public StoredTenant with(State other) {
        return new StoredTenant(id, salt, other, quota);
    }

    /** Returns a copy with another quota. */
    public StoredTenant with(Map<Limit, Long> other) {
        return new StoredTenant(id, salt, state, other);
    }

    JsonObject toJson() {
        JsonObject.Builder limits = JsonObject.builder();
        new TreeMap<>(quota).forEach((limit, value) -> limits.put(limit.label(), value.doubleValue()));
        return JsonObject.builder().put("id", id).put("salt", salt).put("state", state.name())
                .put("quota", limits.build()).build();
    }

    static StoredTenant read(JsonObject json) throws ProtocolException {
        JsonObject limits = json.object("quota");
        Map<Limit, Long> quota = new EnumMap<>(Limit.class);
        for (Limit limit : Limit.values()) {
            if (limits.has(limit.label())) {
                quota.put(limit, (long) limits.number(limit.label()));
            }
        }
        for (State state : State.values()) {
            if (state.name().equals(json.string("state"))) {
                return new StoredTenant(json.string("id"), json.string("salt"), state, quota);
            }
        }
        throw new ProtocolException("the state " + json.string("state") + " is unknown");
    }
}
