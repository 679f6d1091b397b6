package dev.thalweg.service.internal.cluster;

import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.protocol.TokenClaims;
import dev.thalweg.protocol.internal.ConnectRequest;
import dev.thalweg.server.storage.DocumentKey;

/**
 * A client's request to connect to a document, which is sent to the document's owner, whichever node that is.
 *
 * @param node the client's node
 * @param connection the number that this node has given the connection
 * @param claims those of the token, which this node has checked
 */
record Arrival(DocumentKey document, String node, long connection, ConnectRequest request, TokenClaims claims) {
    byte[] toBytes() {
        return begin(document).text(node).number(connection).text(request.toJson().toJson())
                .text(claims.toJson().toJson()).toBytes();
    }

    static Arrival read(byte[] bytes) throws ProtocolException {
        MessageReader in = new MessageReader(bytes);
        return new Arrival(document(in), in.text(), in.number64(),
                ConnectRequest.read(JsonCasts.object(JsonValue.parse(in.text()), "request")),
                TokenClaims.read(JsonCasts.object(JsonValue.parse(in.text()), "claims")));
    }

    /** Returns a request without a client, which only determines the owner. */
    static byte[] none(DocumentKey document) {
        return begin(document).toBytes();
    }

    /** Starts to write a request to the owner of a document of any kind. */
    static MessageWriter begin(DocumentKey document) {
        return new MessageWriter().number(NodeMessage.VERSION).text(document.tenantId()).text(document.documentId());
    }

    /** Returns whether a request is without a client. */
    static boolean isNone(byte[] bytes) {
        return none(document(bytes)).length == bytes.length;
    }

    /** Returns the document of a request without reading the rest. */
    static DocumentKey document(byte[] bytes) {
        return document(new MessageReader(bytes));
    }

    /**
     * Reads the beginning of a request.
     *
     * @throws IllegalArgumentException if it has an unknown format
     */
    static DocumentKey document(MessageReader in) {
        byte version = in.number8();
        if (version != NodeMessage.VERSION) {
            throw new IllegalArgumentException("Another node sends requests in format " + version
                    + ", but this release only reads format " + NodeMessage.VERSION);
        }
        return new DocumentKey(in.text(), in.text());
    }
}
