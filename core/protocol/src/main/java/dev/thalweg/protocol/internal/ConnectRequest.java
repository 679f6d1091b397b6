package dev.thalweg.protocol.internal;

import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.protocol.Client;
import dev.thalweg.protocol.ConnectionMode;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The event {@code connect_document}, with which a client joins a document.
 *
 * @param tenantId   the tenant
 * @param documentId the document
 * @param token      the JWT, or null if there is none
 * @param client     the client that connects
 * @param mode       read or write
 * @param versions   the protocol versions the client supports, preferred ones first
 * @param signalsV2  whether the client supports targeted signals
 */
public record ConnectRequest(
        String tenantId,
        String documentId,
        @Nullable String token,
        Client client,
        ConnectionMode mode,
        List<String> versions,
        boolean signalsV2) {
    /** The versions that Fluid's clients send. */
    public static final List<String> VERSIONS = List.of("^0.4.0", "^0.3.0", "^0.2.0", "^0.1.0");

    public ConnectRequest {
        versions = List.copyOf(versions);
    }

    /** Decodes a request. */
    public static ConnectRequest read(JsonObject object) throws ProtocolException {
        JsonObject features = object.optionalObject("supportedFeatures");
        String mode = object.optionalString("mode");
        return new ConnectRequest(object.string("tenantId"), object.string("id"), object.optionalString("token"),
                Client.read(object.object("client")), mode == null ? ConnectionMode.WRITE : ConnectionMode.of(mode),
                object.optionalArray("versions").strings(),
                features != null && features.optionalBool("submit_signals_v2", false));
    }

    /** Returns the JSON form. */
    public JsonObject toJson() {
        return JsonObject.builder().put("client", client.toJson()).put("id", documentId).put("mode", mode.wireName())
                .put("tenantId", tenantId).putIfPresent("token", token).put("versions", JsonArray.ofStrings(versions))
                .put("supportedFeatures", JsonObject.of("submit_signals_v2", JsonValue.of(signalsV2))).build();
    }
}
