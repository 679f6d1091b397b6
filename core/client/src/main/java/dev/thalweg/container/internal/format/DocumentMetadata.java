package dev.thalweg.container.internal.format;

import dev.thalweg.json.JsonBoolean;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonNumber;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.protocol.SequencedMessage;
import dev.thalweg.storage.SummaryNode;
import org.jspecify.annotations.Nullable;

/**
 * The {@code .metadata} of a document. It includes the document schema, which defines the features that clients must
 * support.
 */
/*
 * An operation that changes the schema refers to the sequence number of the schema it is based on. If several
 * operations are based on the same schema, the first one wins and the others are ignored.
 */
public final class DocumentMetadata {
    private static final String SCHEMA = "documentSchema";

    private JsonObject metadata = JsonObject.EMPTY;
    private Features features = Features.ALL;

    /** Returns the metadata in a summary. */
    public static JsonObject read(SummaryNode.Tree tree) throws ProtocolException {
        String text = tree.requireText(DocumentFormat.METADATA, "the summary");
        return JsonCasts.object(JsonValue.parse(text), DocumentFormat.METADATA);
    }

    public void load(JsonObject loaded) {
        metadata = loaded;
        features = features();
    }

    public JsonObject value() {
        return metadata;
    }

    /** Returns whether other metadata belongs to this document, and not to another one that has the same id. */
    public boolean sameDocument(JsonObject other) {
        return agrees(other, "telemetryDocumentId") && agrees(other, "createContainerTimestamp");
    }

    /* Older versions of Fluid do not write all members, and later summaries add them. */
    private boolean agrees(JsonObject other, String name) {
        JsonValue own = metadata.get(name);
        return own == null || !other.has(name) || own.equals(other.get(name));
    }

    /** Returns the message features that the document permits. */
    public Features allowed() {
        return features;
    }

    /**
     * Applies an operation that changes the schema.
     *
     * @throws ProtocolException if the operation is invalid; the schema is unchanged then
     */
    public void change(JsonObject schema, int sequenceNumber) throws ProtocolException {
        int against = schema.integer("refSeq", 0, Integer.MAX_VALUE);
        schema.object("runtime");
        JsonObject present = schema();
        int since = present != null && present.get("refSeq") instanceof JsonNumber number ? (int) number.value() : 0;
        if (against == since) {
            metadata = metadata.with(SCHEMA, schema.with("refSeq", JsonValue.of(sequenceNumber)));
            features = features();
        }
    }

    /** Returns a feature that the document uses and this program does not support, or null if there is none. */
    public @Nullable String unknownFeature() {
        JsonObject runtime = runtime();
        for (int i = 0; runtime != null && i < runtime.size(); i++) {
            String name = runtime.name(i);
            boolean known = switch (name) {
                case "explicitSchemaControl", "compressionLz4", "idCompressorMode", "opGroupingEnabled",
                        "createBlobPayloadPending", "disallowedVersions" -> true;
                default -> false;
            };
            if (!known) {
                return name;
            }
        }
        return null;
    }

    /**
     * Updates the metadata for the next summary and returns it.
     *
     * @param last the last message that the summary covers, or null if there was none since the document was loaded
     */
    public JsonObject next(@Nullable SequencedMessage last) {
        metadata = DocumentFormat.nextMetadata(metadata, last);
        return metadata;
    }

    private Features features() {
        JsonObject runtime = runtime();
        if (runtime == null || !on(runtime, "opGroupingEnabled")) {
            return Features.NONE;
        }
        return new Features(true, on(runtime, "compressionLz4"));
    }

    private @Nullable JsonObject schema() {
        return metadata.get(SCHEMA) instanceof JsonObject schema ? schema : null;
    }

    private @Nullable JsonObject runtime() {
        JsonObject schema = schema();
        return schema != null && schema.get("runtime") instanceof JsonObject runtime ? runtime : null;
    }

    private static boolean on(JsonObject runtime, String feature) {
        return runtime.get(feature) instanceof JsonBoolean value && value.value();
    }
}
