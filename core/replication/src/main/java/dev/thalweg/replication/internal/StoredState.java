package dev.thalweg.replication.internal;

import dev.thalweg.json.JsonObject;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.platform.Failure;
import org.jspecify.annotations.Nullable;

/** What a store knows about a document besides its contents. Every record of a {@link DocumentLog} repeats it. */
public final class StoredState {
    /** The code of the failure when a document is about to be synchronized with a service that is not its own. */
    public static final int FOREIGN = 412;

    /** The address of the document's service; empty before the first synchronization. */
    public String address = "";
    /** The id of that service; empty if it has none. */
    public String service = "";
    /** How often the stored document was replaced by an empty one, because the service rejected it. */
    public int generation;
    /** The status with which the service rejected the previous generation. */
    public int status;
    /** Whether the service may lack some of the stored edits. */
    public boolean unsent;
    /** The number of edits that cannot be applied and have been reported. */
    public int reported;
    /** Whether the user could only read at the last contact with the service. */
    public boolean readOnly;
    /** The {@linkplain StoreUser owner}, or null if none was recorded. */
    public @Nullable JsonObject user;
    /**
     * Checks that the document may be synchronized with a service: its address or its id is the recorded one, or none
     * is recorded.
     *
     * @param otherService the id; empty if it is unknown
     * @return the reason if it may not
     */
    public @Nullable Failure check(String otherAddress, String otherService) {
        if (address.isEmpty() || address.equals(otherAddress) || (!service.isEmpty() && service.equals(otherService))) {
            return null;
        }
        return Failure.permanent(FOREIGN, "the stored document belongs to the service at " + address + ", not "
                + otherAddress + ": use another store, or adopt the document");
    }

    /** Records the service. Returns whether that is a change. */
    public boolean assign(String newAddress, String newService) {
        boolean changed = !address.equals(newAddress) || !service.equals(newService);
        address = newAddress;
        service = newService;
        return changed;
    }

    /** Records the owner, unless the user is unknown. */
    public void assign(StoreUser present) {
        JsonObject owner = present.owner();
        user = owner == null ? user : owner;
    }

    JsonObject toJson(String log) {
        return JsonObject.builder().put("log", log).put("address", address).put("service", service)
                .put("generation", generation).put("status", status).put("unsent", unsent).put("reported", reported)
                .put("readOnly", readOnly).putIfPresent("user", user).build();
    }

    static StoredState read(JsonObject json) throws ProtocolException {
        StoredState state = new StoredState();
        state.address = json.string("address");
        state.service = json.string("service");
        state.generation = json.integer("generation", 0, Integer.MAX_VALUE);
        state.status = json.integer("status", 0, Integer.MAX_VALUE);
        state.unsent = json.optionalBool("unsent", true);
        state.reported = json.integer("reported", 0, Integer.MAX_VALUE);
        state.readOnly = json.optionalBool("readOnly", false);
        state.user = json.optionalObject("user");
        return state;
    }
}
