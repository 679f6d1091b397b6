package dev.thalweg.storage.internal;

import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonReader;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.storage.SummaryNode;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A summary as Thalweg's service sends it to its own clients: without paths and ids, and with equal names and blobs
 * once. {@link SummaryPacker} writes it, and docs/specifications/wire.md describes it.
 */
public final class PackedSummary {
    /* The codes with which entries begin. */
    static final int END = 0;
    static final int FOLDER = 1;
    static final int TEXT = 2;
    static final int BASE64 = 3;
    static final int ID = 4;

    private String text = "";
    private int[] codes = new int[64];
    private int count;
    private List<String> missing = List.of();
    private int checksum;
    private final List<String> strings = new ArrayList<>();
    private int nextCode;
    private int nextCharacter;

    private PackedSummary() {}

    /** Reads the JSON form. */
    public static PackedSummary read(JsonReader json) throws ProtocolException {
        PackedSummary packed = new PackedSummary();
        json.beginObject();
        for (String name = json.nextName(); name != null; name = json.nextName()) {
            if (name.equals("text")) {
                packed.text = json.string();
            } else if (name.equals("codes")) {
                packed.readCodes(json);
            } else if (name.equals("missing")) {
                packed.missing = JsonCasts.array(json.value(), name).strings();
            } else if (name.equals("checksum")) {
                packed.checksum = json.integer(name, Integer.MIN_VALUE, Integer.MAX_VALUE);
            } else {
                json.skip();
            }
        }
        return packed;
    }

    private void readCodes(JsonReader json) throws ProtocolException {
        json.beginArray();
        while (json.nextElement()) {
            if (count == codes.length) {
                codes = Arrays.copyOf(codes, 2 * count);
            }
            codes[count++] = json.integer("a code", -Integer.MAX_VALUE, Integer.MAX_VALUE);
        }
    }

    static int checksum(String text, int[] codes, int count, List<String> missing) {
        int sum = text.hashCode();
        for (int i = 0; i < count; i++) {
            sum = 31 * sum + codes[i];
        }
        for (String id : missing) {
            sum = 31 * sum + id.hashCode();
        }
        return sum;
    }

    /** Returns the ids of the blobs that have to be requested. */
    public List<String> missing() {
        return missing;
    }

    /**
     * Returns the tree. Can be called once.
     *
     * @param blobs the {@link #missing} blobs by id. Others are represented by their ids
     * @throws ProtocolException if the data is damaged
     */
    public SummaryNode.Tree unpack(Map<String, SummaryNode.Blob> blobs) throws ProtocolException {
        if (checksum(text, codes, count, missing) != checksum) {
            throw new ProtocolException("it does not match its checksum");
        }
        return folder(blobs, 0);
    }

    private SummaryNode.Tree folder(Map<String, SummaryNode.Blob> blobs, int depth) throws ProtocolException {
        int kind = code();
        if (kind == END) {
            return SummaryNode.Tree.EMPTY;
        }
        String firstName = string();
        SummaryNode first = node(kind, blobs, depth);
        kind = code();
        String name = kind == END ? "" : string();
        SummaryNode second = kind == END ? null : node(kind, blobs, depth);
        kind = kind == END ? END : code();
        if (second == null || kind == END && !name.equals(firstName)) {
            return new SummaryNode.Tree(new SmallFolder(firstName, first, name, second));
        }
        Map<String, SummaryNode> entries = new LinkedHashMap<>();
        entries.put(firstName, first);
        entries.put(name, second);
        for (; kind != END; kind = code()) {
            entries.put(string(), node(kind, blobs, depth));
        }
        return new SummaryNode.Tree(entries);
    }

    private SummaryNode node(int kind, Map<String, SummaryNode.Blob> blobs, int depth) throws ProtocolException {
        if (kind == FOLDER && depth < SummaryStore.MAX_DEPTH) {
            return folder(blobs, depth + 1);
        }
        if (kind == TEXT || kind == BASE64) {
            return new SummaryNode.Blob(string(), kind == BASE64);
        }
        if (kind != ID) {
            throw invalid();
        }
        String id = string();
        SummaryNode.Blob blob = blobs.get(id);
        return blob == null ? new SummaryNode.Attachment(id) : blob;
    }

    private String string() throws ProtocolException {
        int code = code();
        if (code < -strings.size() || code > text.length() - nextCharacter) {
            throw invalid();
        }
        if (code < 0) {
            return strings.get(-code - 1);
        }
        String string = text.substring(nextCharacter, nextCharacter + code);
        nextCharacter += code;
        strings.add(string);
        return string;
    }

    private int code() throws ProtocolException {
        if (nextCode == count) {
            throw invalid();
        }
        return codes[nextCode++];
    }

    private ProtocolException invalid() {
        return new ProtocolException("it is invalid at code " + nextCode + " of " + count);
    }
}
