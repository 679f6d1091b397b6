package dev.thalweg.storage.internal;

import dev.thalweg.bytes.internal.Percent;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.storage.GitBlob;
import dev.thalweg.storage.GitTree;
import dev.thalweg.storage.ObjectInfo;
import dev.thalweg.storage.SummaryNode;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Writes a stored summary as a {@link PackedSummary}. */
public final class SummaryPacker {
    /** The maximum size of a small blob in bytes. */
    private static final int SMALL = 64 * 1024;

    private final SummaryStore objects;
    private final StringBuilder text = new StringBuilder();
    private final Map<String, Integer> strings = new HashMap<>();
    /* What each blob that has occurred is sent as: its content or its id. */
    private final Map<String, SummaryNode> blobs = new HashMap<>();
    private final List<String> missing = new ArrayList<>();
    private int[] codes = new int[64];
    private int count;
    private int entries;
    /* The bytes that are left for small blobs, and for larger ones of data structures. */
    private int smallBytes = 16 * 1024 * 1024;
    private int largeBytes = 4 * 1024 * 1024;

    private SummaryPacker(SummaryStore objects) {
        this.objects = objects;
    }

    /**
     * Returns the JSON form of a tree, or null if it has an invalid name, lacks a blob or exceeds a limit of
     * {@link SummaryStore}. Listing such a tree reports the reason.
     *
     * @throws ProtocolException if it lacks a folder
     */
    public static @Nullable JsonObject pack(SummaryStore objects, String treeId) throws ProtocolException {
        SummaryPacker packer = new SummaryPacker(objects);
        return packer.folder(treeId, "", 0) ? packer.toJson() : null;
    }

    private JsonObject toJson() {
        String all = text.toString();
        List<JsonValue> numbers = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            numbers.add(JsonValue.of(codes[i]));
        }
        return JsonObject.builder().put("text", all).put("codes", new JsonArray(numbers))
                .put("missing", JsonArray.ofStrings(missing))
                .put("checksum", PackedSummary.checksum(all, codes, count, missing)).build();
    }

    private boolean folder(String id, String path, int depth) throws ProtocolException {
        for (GitTree.Entry entry : objects.tree(id).entries()) {
            String name = Percent.decode(entry.name());
            if (name == null || name.isEmpty() || ++entries > SummaryStore.MAX_ENTRIES) {
                return false;
            }
            String here = path + entry.name();
            if (entry.folder()) {
                code(PackedSummary.FOLDER);
                string(name);
                if (depth == SummaryStore.MAX_DEPTH || !folder(entry.id(), here + "/", depth + 1)) {
                    return false;
                }
            } else if (!blob(entry.id(), name, here)) {
                return false;
            }
        }
        code(PackedSummary.END);
        return true;
    }

    private boolean blob(String id, String name, String path) throws ProtocolException {
        boolean attachment = SummaryNode.Attachment.standsAt(path);
        SummaryNode sent = attachment ? null : blobs.get(id);
        if (sent == null && !attachment) {
            ObjectInfo info = objects.objects().info(id);
            if (info == null || !info.kind().equals("blob")) {
                return false;
            }
            sent = select(id, info.size(), path);
        }
        if (sent instanceof SummaryNode.Blob blob) {
            code(blob.base64() ? PackedSummary.BASE64 : PackedSummary.TEXT);
            string(name);
            string(blob.content());
        } else {
            code(PackedSummary.ID);
            string(name);
            string(id);
        }
        return true;
    }

    private SummaryNode select(String id, int size, String path) throws ProtocolException {
        boolean small = size <= SMALL;
        boolean fits = small ? size <= smallBytes : size <= largeBytes && path.contains(".channels/");
        GitBlob blob = fits ? objects.blob(id) : null;
        SummaryNode sent;
        // The client requests a blob that the disk has damaged, and then reports it.
        if (blob == null || !blob.id().equals(id)) {
            missing.add(id);
            sent = new SummaryNode.Attachment(id);
        } else {
            smallBytes -= small ? size : 0;
            largeBytes -= small ? 0 : size;
            sent = blob.leaf();
        }
        blobs.put(id, sent);
        return sent;
    }

    private void string(String string) {
        Integer earlier = strings.putIfAbsent(string, strings.size());
        if (earlier == null) {
            text.append(string);
        }
        code(earlier == null ? string.length() : -earlier - 1);
    }

    private void code(int code) {
        if (count == codes.length) {
            codes = Arrays.copyOf(codes, 2 * count);
        }
        codes[count++] = code;
    }
}
