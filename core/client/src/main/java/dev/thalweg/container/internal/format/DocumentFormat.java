package dev.thalweg.container.internal.format;

import dev.thalweg.dds.ChannelAttributes;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonNull;
import dev.thalweg.json.JsonNumber;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.protocol.SequencedMessage;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The names and metadata of the document format that {@code fluid-framework} 2.x writes with compatibility mode 2. */
public final class DocumentFormat {
    /** The id of the data store with the initial objects. */
    public static final String ROOT_STORE = "A";
    /** Its alias. */
    public static final String ROOT_ALIAS = "rootDOId";

    public static final String CHANNELS = ".channels";
    public static final String COMPONENT = ".component";
    public static final String ATTRIBUTES = ".attributes";
    public static final String METADATA = ".metadata";
    public static final String ALIASES = ".aliases";
    public static final String ELECTED_SUMMARIZER = ".electedSummarizer";
    public static final String RECENT_BATCHES = ".recentBatchInfo";
    public static final String ID_COMPRESSOR = ".idCompressor";
    public static final String BLOBS = ".blobs";
    public static final String CHUNKS = ".chunks";
    public static final String GC = "gc";

    /** The version of Fluid's runtime that defines this format. */
    private static final String RUNTIME_VERSION = "2.111.0";

    private DocumentFormat() {}

    /** Returns the {@code .component} of the root data store. */
    public static String rootComponent() {
        return component(List.of("rootDO"), true);
    }

    /**
     * Returns the {@code .component} of a data store.
     *
     * @param packagePath the names that identify its purpose to programs
     */
    public static String component(List<String> packagePath, boolean root) {
        return JsonObject.builder().put("pkg", JsonArray.ofStrings(packagePath).toJson())
                .put("summaryFormatVersion", 2).put("isRootDataStore", root).build().toJson();
    }

    /** Returns the {@code .attributes} of the root directory. */
    public static String rootDirectoryAttributes() {
        return ChannelAttributes.of(RootDirectory.TYPE, "0.1").toJson().toJson();
    }

    /** Returns the {@code .electedSummarizer} of a document without summaries. */
    public static String electedSummarizer() {
        return JsonObject.of("electionSequenceNumber", JsonValue.of(0)).toJson();
    }

    /**
     * Returns the id of an initial object in the root data store. Fluid's clients assign even numbers to channels that
     * are created while the document is detached, and odd ones to later channels, and encode them as letters:
     * {@code _C}, {@code _E} and so on. From the twelfth object on, there are two letters, the second of which is even,
     * so that the number is even, too.
     *
     * @param index the index of the object, starting at 0
     */
    public static String initialChannelId(int index) {
        int place = index + 1;
        if (place < 13) {
            return "_" + (char) ('A' + 2 * place);
        }
        int beyond = place - 13;
        if (beyond >= 26 * 13) {
            throw new IllegalArgumentException(
                    "too many initial objects: at most 350 are supported, was " + (index + 1));
        }
        return "_" + (char) ('A' + beyond / 13) + (char) ('A' + 2 * (beyond % 13));
    }

    /**
     * Returns the {@code .metadata} of a new document. It contains no state of an ID compressor, so that the first
     * client that needs compressed ids creates it.
     */
    public static JsonObject newMetadata(double now, String telemetryId) {
        JsonObject features = JsonObject.builder().put("explicitSchemaControl", true).put("compressionLz4", true)
                .put("idCompressorMode", "on").put("opGroupingEnabled", true).build();
        JsonObject schema = JsonObject.builder().put("version", 1).put("refSeq", 0)
                .put("info", JsonObject.of("minVersionForCollab", JsonValue.of("2.0.0"))).put("runtime", features)
                .build();
        return JsonObject.builder().put("createContainerRuntimeVersion", RUNTIME_VERSION)
                .put("createContainerTimestamp", Math.floor(now)).put("summaryNumber", 1)
                .put("summaryFormatVersion", 1).put("gcFeature", 3).put("sessionExpiryTimeoutMs", 2_592_000_000.0)
                .put("sweepEnabled", false).put("tombstoneTimeoutMs", 3_110_400_000.0)
                .put("telemetryDocumentId", telemetryId)
                .put("message", JsonObject.of("sequenceNumber", JsonValue.of(-1))).put("documentSchema", schema)
                .build();
    }

    /**
     * Returns the {@code .metadata} of a further summary. It contains the next summary number and the last message,
     * which readers compare with the sequence number of the service. If the document schema is explicit,
     * {@code message} has an invalid value, so that older programs reject the document, and the actual message is in
     * {@code lastMessage}.
     *
     * @param last the last processed message, or null if there was none since the document was loaded
     */
    static JsonObject nextMetadata(JsonObject metadata, @Nullable SequencedMessage last) {
        double number = metadata.get("summaryNumber") instanceof JsonNumber n ? n.value() : 0;
        JsonObject next = metadata.with("summaryNumber", JsonValue.of(number + 1));
        if (last == null) {
            return next;
        }
        return hasExplicitSchema(metadata)
                ? next.with("message", JsonObject.of("sequenceNumber", JsonValue.of(-1)))
                        .with("lastMessage", outline(last))
                : next.with("message", outline(last));
    }

    /** Returns whether a document names the features that its clients must support. */
    public static boolean hasExplicitSchema(JsonObject metadata) {
        return metadata.get("documentSchema") instanceof JsonObject schema
                && schema.get("runtime") instanceof JsonObject runtime
                && JsonValue.of(true).equals(runtime.get("explicitSchemaControl"));
    }

    private static JsonObject outline(SequencedMessage message) {
        JsonObject.Builder builder = JsonObject.builder();
        builder.put("clientId", message.clientId() == null
                ? JsonNull.NULL
                : JsonValue.of(message.clientId()));
        return builder.put("clientSequenceNumber", message.clientSequenceNumber())
                .put("minimumSequenceNumber", message.minimumSequenceNumber())
                .put("referenceSequenceNumber", message.referenceSequenceNumber())
                .put("sequenceNumber", message.sequenceNumber()).put("timestamp", message.timestamp())
                .put("type", message.type().wireName()).build();
    }
}
