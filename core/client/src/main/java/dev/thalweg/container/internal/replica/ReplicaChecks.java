package dev.thalweg.container.internal.replica;

import dev.thalweg.container.ContainerEvent;
import dev.thalweg.container.Quorum;
import dev.thalweg.container.internal.ContainerRuntime;
import dev.thalweg.container.internal.edits.Channel;
import dev.thalweg.container.internal.edits.DataStore;
import dev.thalweg.container.internal.replica.ReplicaProblem.Kind;
import dev.thalweg.dds.SharedObject;
import dev.thalweg.dds.internal.TreeChannelType;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.json.internal.Fault;
import dev.thalweg.protocol.internal.Reasons;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Tells malformed operations from those that only Thalweg does not understand, and finds well-formed ones that would
 * harm other clients.
 */
final class ReplicaChecks {
    private static final int MAX_SESSIONS = 1024;

    private final ContainerRuntime container;
    private final Map<String, String> sessionUsers;
    /* Whether data stores or channels may exist or have existed that the replica does not have. */
    private boolean incomplete;
    /* Whether the state of any structure may differ from that of Fluid's clients, so that no operation can be judged. */
    private boolean blind;
    private int pruneAt = MAX_SESSIONS;

    ReplicaChecks(ContainerRuntime container, Map<String, String> sessionUsers) {
        this.container = container;
        this.sessionUsers = sessionUsers;
    }

    /** Returns the problem for the failure of a decoder. */
    static ReplicaProblem problemOf(Fault fault, String reason) {
        return new ReplicaProblem(switch (fault) {
            case UNSUPPORTED, OPAQUE -> Kind.UNKNOWN;
            case MALFORMED, MISSING -> Kind.MALFORMED;
        }, reason);
    }

    /** Returns the problem that an event of the container reports, or null. */
    @Nullable
    ReplicaProblem problemOf(ContainerEvent event) {
        return switch (event) {
            case ContainerEvent.ListenerFailed failed -> thrown(failed.failure());
            // Nothing else closes a container that has no connection.
            case ContainerEvent.Closed closed -> new ReplicaProblem(Kind.DUPLICATE, closed.failure().message());
            default -> null;
        };
    }

    /** Checks an operation in the state before it. */
    @Nullable
    ReplicaProblem before(ReplicaOperation operation) {
        return switch (operation.type()) {
            case "blobAttach" -> rebinding(operation.metadata());
            case "idAllocation" -> operation.envelope().get("contents") instanceof JsonObject allocation
                    ? claim(allocation.get("sessionId"), operation.clientId())
                    : null;
            case "component" -> edit(operation);
            default -> null;
        };
    }

    /** Checks an operation in the state after it. */
    @Nullable
    ReplicaProblem after(ReplicaOperation operation) {
        if (operation.type().equals("GC") && operation.envelope().get("contents") instanceof JsonObject contents
                && !JsonValue.of("TombstoneLoaded").equals(contents.get("type"))) {
            incomplete = true;
            return new ReplicaProblem(Kind.UNKNOWN, "Fluid's garbage collection is not supported here");
        }
        String feature = operation.type().equals("schema") ? container.parts.metadata.unknownFeature() : null;
        return feature == null ? null : new ReplicaProblem(Kind.UNKNOWN,
                "the feature " + feature + " is not supported here");
    }

    /** Checks that a batch does not take the id that a later batch of another user's connection will have. */
    @Nullable
    ReplicaProblem batchId(@Nullable String batchId, String clientId) {
        int end = batchId == null ? -1 : batchId.lastIndexOf("_[");
        String owner = batchId == null || end < 0 ? null : user(batchId.substring(0, end));
        return owner == null || owner.equals(user(clientId)) ? null
                : new ReplicaProblem(Kind.FOREIGN, "the batch id " + batchId + " belongs to another user");
    }

    /** Returns the problem of a message or an operation that was ignored. */
    ReplicaProblem unreadable(ProtocolException cause) {
        ReplicaProblem problem = judge(Fault.of(cause) == Fault.MISSING && incomplete ? Fault.UNSUPPORTED
                : Fault.of(cause),
                cause.getMessage());
        incomplete |= problem.kind() == Kind.UNKNOWN;
        blind |= Fault.of(cause) == Fault.OPAQUE;
        return problem;
    }

    /** Returns the problem of an operation that has thrown an exception while it was applied. */
    ReplicaProblem thrown(RuntimeException failure) {
        return judge(Fault.of(failure), "an operation cannot be applied: " + failure);
    }

    /** Returns the problem of an operation that has failed in the current state. */
    ReplicaProblem judge(Fault fault, String reason) {
        return blind || container.parts.metadata.unknownFeature() != null ? new ReplicaProblem(Kind.UNKNOWN, reason)
                : problemOf(fault, reason);
    }

    private @Nullable ReplicaProblem edit(ReplicaOperation operation) {
        String path = operation.path();
        // Operations name data stores by id, so an alias must not be resolved.
        int slash = path == null ? -1 : path.indexOf('/', 1);
        DataStore store = path == null ? null : container.stores.all().get(path.substring(1, slash));
        Channel channel = path == null || store == null ? null : store.channel(path.substring(slash + 1));
        if (channel == null) {
            return null;
        }
        SharedObject<?, ?> object = channel.object();
        if (object == null || channel.quarantine() != null) {
            return new ReplicaProblem(Kind.UNKNOWN, Reasons.unreadableStructure(String.valueOf(path),
                    channel.attributes().type(), channel.quarantine()).sentence());
        }
        JsonObject edit = operation.edit();
        return edit != null && object.type() instanceof TreeChannelType
                ? claim(edit.get("originatorId"), operation.clientId())
                : null;
    }

    private @Nullable ReplicaProblem rebinding(JsonObject metadata) {
        if (metadata.get("localId") instanceof JsonString local && metadata.get("blobId") instanceof JsonString blob) {
            String bound = container.parts.blobs.find(local.value());
            if (bound != null && !bound.equals(blob.value())) {
                return new ReplicaProblem(Kind.MALFORMED,
                        "the attachment " + local.value() + " already has other content");
            }
        }
        return null;
    }

    /*
     * A session outlasts connections, so it belongs to a user. It can pass to another one once that user has left, because
     * some token providers invent a user for each connection.
     */
    private @Nullable ReplicaProblem claim(@Nullable JsonValue session, String clientId) {
        String user = user(clientId);
        if (user == null || !(session instanceof JsonString id)) {
            return null;
        }
        String key = sessionKey(id.value());
        String owner = sessionUsers.get(key);
        if (key.isEmpty() || user.equals(owner)) {
            return null;
        }
        if (owner != null && connectedUsers().contains(owner)) {
            return new ReplicaProblem(Kind.FOREIGN, "the id session " + id.value() + " belongs to another user");
        }
        if (sessionUsers.size() >= pruneAt) {
            sessionUsers.values().retainAll(connectedUsers());
            pruneAt = sessionUsers.size() + MAX_SESSIONS;
        }
        sessionUsers.put(key, user);
        return null;
    }

    /* The ID compressor ignores hyphens, and bits of the digits 12 and 16. Empty if it is no UUID. */
    private static String sessionKey(String uuid) {
        char[] digits = uuid.replace("-", "").toCharArray();
        for (int i = 0; i < digits.length; i++) {
            digits[i] = i == 12 || i == 16 ? '0' : digits[i];
        }
        return digits.length == 32 ? new String(digits) : "";
    }

    private Set<String> connectedUsers() {
        Set<String> users = new HashSet<>();
        container.quorum.members().keySet().forEach(clientId -> users.add(user(clientId)));
        return users;
    }

    private @Nullable String user(String clientId) {
        Quorum.Member member = container.quorum.member(clientId);
        return member == null ? null : String.valueOf(member.client().user().get("id"));
    }
}
