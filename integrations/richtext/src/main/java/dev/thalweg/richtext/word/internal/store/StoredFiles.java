package dev.thalweg.richtext.word.internal.store;

import dev.thalweg.dds.Handle;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.jvm.internal.FileDocuments;
import dev.thalweg.richtext.internal.Attributes;
import dev.thalweg.richtext.word.internal.ooxml.Origin;
import dev.thalweg.schema.DocumentType;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The received and the sent files of a text. docs/specifications/word-files.md has the format. */
public final class StoredFiles implements AutoCloseable {
    public static final String RECEIVED = "received";
    public static final String REDLINE = "redline";
    public static final String EXPORT = "export";
    /** The set of the names in which redlines have tracked changes. */
    public static final String OUR_NAMES = "name";
    /** The set of the wordings of the received files. */
    public static final String THEIR_WORDINGS = "wording";
    /** The set of the hashes of the properties that an imported file already had. They do not name its source. */
    public static final String IMPORTED_HASHES = "properties";
    /** The set of the hashes of the ids of the users who have sent a received file. */
    public static final String SENDERS = "sender";
    public static final int MAX_RECEIVED = 10;
    public static final int MAX_SENT = 40;

    private static final DocumentType<SharedMap> TYPE = DocumentType.of(parts -> parts.object("files", SharedMap.TYPE));

    /** @param hash of the bytes of a received file, or of the state that a sent one shows */
    public record Entry(String kind, String hash, JsonObject values) {
        public Entry(String kind, String hash) {
            this(kind, hash, JsonObject.EMPTY);
        }

        public Entry with(String name, JsonValue value) {
            return new Entry(kind, hash, values.with(name, value));
        }

        public Entry with(JsonObject members) {
            return new Entry(kind, hash, Attributes.changed(values, members));
        }

        public boolean is(String other) {
            return kind.equals(other);
        }

        public int point() {
            return Attributes.integer(values, "point", 0);
        }

        int order() {
            return Attributes.integer(values, "order", 0);
        }

        public String string(String name) {
            return Attributes.string(values, name, "");
        }
    }

    private final ThalwegClient client;
    private final String id;
    /* A document can have several texts, so each key begins with the path of one. */
    private final String prefix;
    private @Nullable SharedDocument<SharedMap> document;
    private boolean connected;

    /** Fails with the code 404 if the shared document is missing. */
    public StoredFiles(Settings settings, ThalwegClient client, String id) {
        this.client = client;
        this.id = id;
        prefix = client.read(id, settings.type(), shared -> shared.handle(settings.text().apply(shared)).path()).join()
                + " ";
        try {
            document = FileDocuments.opener().open(client, id, TYPE, FileDocuments.Mode.READ).join();
        } catch (CompletionException e) {
            if (ServiceCalls.code(e) != 404) {
                throw e;
            }
        }
    }

    /** Returns the files, the latest first. */
    public List<Entry> entries() {
        return read(this::entries);
    }

    private List<Entry> entries(SharedMap map) {
        return Stream.of(RECEIVED, REDLINE, EXPORT)
                .flatMap(kind -> names(map, kind).stream()
                        .map(hash -> new Entry(kind, hash,
                                map.get(key(kind, hash)) instanceof JsonObject values ? values : JsonObject.EMPTY)))
                .sorted(Comparator.comparingInt(Entry::order).reversed().thenComparing(Entry::hash)).toList();
    }

    public @Nullable Entry find(String hash) {
        return entries().stream().filter(entry -> entry.hash.equals(hash)).findFirst().orElse(null);
    }

    /** Returns the file that was received last. */
    public @Nullable Entry base() {
        return entries().stream().filter(entry -> entry.is(RECEIVED)).findFirst().orElse(null);
    }

    /**
     * Returns the files as if no wrong one had been uploaded: by their points, the latest first, and without our own
     * redlines that were received unchanged.
     */
    public List<Entry> history() {
        List<Entry> all = entries();
        Set<String> ours = all.stream().filter(entry -> entry.is(REDLINE)).map(entry -> entry.string("checksum"))
                .collect(Collectors.toSet());
        return all.stream().filter(entry -> !ours.contains(entry.hash))
                .sorted(Comparator.comparingInt(Entry::point).reversed()).toList();
    }

    public Set<String> members(String set) {
        return Set.copyOf(read(map -> names(map, set)));
    }

    private List<String> names(SharedMap map, String kind) {
        String start = key(kind, "");
        return map.keys().stream().filter(key -> key.startsWith(start)).map(key -> key.substring(start.length()))
                .toList();
    }

    private String key(String kind, String name) {
        return prefix + kind + " " + name;
    }

    private <V> List<V> read(Function<SharedMap, List<V>> reader) {
        return document == null ? List.of() : document.read(reader);
    }

    /** Returns no bytes if the file is missing or damaged. */
    public byte[] bytes(Entry entry) {
        Handle handle = Handle.read(entry.values.get("file"));
        byte[] bytes = handle == null || document == null ? new byte[0]
                : ServiceCalls.attachment(document, handle.path());
        return Origin.checksum(bytes).equals(entry.string("checksum")) ? bytes : new byte[0];
    }

    /** Uploads a file, and returns the entry with it. Nothing refers to the file before {@link #put}. */
    public Entry upload(Entry entry, byte[] file) {
        return entry.with("file", connected(entry).uploadBlob(file).join().toJson()).with("checksum",
                JsonValue.of(Origin.checksum(file)));
    }

    /** Stores an entry as the latest one, drops the oldest ones, and adds members to sets. */
    public void put(Entry entry, Map<String, Set<String>> members) {
        ServiceCalls.store(connected(entry), map -> {
            int order = 1 + entries(map).stream().mapToInt(Entry::order).max().orElse(0);
            map.set(key(entry.kind, entry.hash), entry.values.with("order", JsonValue.of(order)));
            entries(map).stream().filter(each -> each.is(RECEIVED) == entry.is(RECEIVED))
                    .skip(entry.is(RECEIVED) ? MAX_RECEIVED : MAX_SENT)
                    .forEach(old -> map.delete(key(old.kind, old.hash)));
            members.forEach((set, added) -> added.stream().map(member -> key(set, member)).filter(key -> !map.has(key))
                    .forEach(key -> map.set(key, Attributes.TRUE)));
        });
    }

    /* A redline never creates the document: an erasure may just have deleted it, with the text that the redline has. */
    private SharedDocument<SharedMap> connected(Entry entry) {
        SharedDocument<SharedMap> open = document;
        if (open == null || !connected) {
            open = FileDocuments.opener()
                    .open(client, id, TYPE, entry.is(REDLINE) ? FileDocuments.Mode.EDIT : FileDocuments.Mode.CREATE)
                    .join();
            close();
            document = open;
            connected = true;
        }
        return open;
    }

    @Override
    public void close() {
        if (document != null) {
            document.close();
        }
    }
}
