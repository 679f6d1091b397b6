package dev.thalweg.dds.internal;

import dev.thalweg.bytes.internal.Hex;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.json.internal.Fault;
import dev.thalweg.storage.internal.Blobs;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The ID compressor's clusters. All replicas compute the same clusters from the sequenced allocations. */
/*
 * A session numbers its ids from 1. An allocation contains the first number and the count. The document assigns
 * positions in a common id space, the final space, in clusters. A cluster has additional capacity, whose size the
 * session requests, so that not every allocation needs a new one. If the capacity does not suffice, the cluster is
 * extended if it is the last one in the space. Otherwise it is filled, and the remaining ids get a new cluster.
 *
 * The stored format, version 2, is a sequence of 64-bit little-endian numbers, encoded as base64 in a JSON string. It
 * starts with four doubles: the version, 0, the number of sessions and the number of clusters. Then follow the UUIDs of
 * the sessions without the six bits that are equal in all UUIDs. The last part has three doubles per cluster: the index
 * of its session, its capacity and its count. In summaries, version 3 has the same format.
 */
public final class FinalSpace implements IdCompressor {
    private static final int MAX_CLUSTER = 1 << 20;
    private static final String FIELD = ".idCompressor";

    private static final class Cluster {
        final Session session;
        double capacity;
        double count;
        /* The final id of its first id, and the number of the session's ids before it. */
        final double base;
        final double before;
        final @Nullable Cluster previous;

        Cluster(Session session, double base, double capacity, double count) {
            this.session = session;
            this.base = base;
            before = session.before;
            previous = session.last;
            this.capacity = capacity;
            this.count = count;
        }
    }

    private static final class Session {
        final int index;
        final String key;
        @Nullable
        String uuid;
        /* The total capacity of the session's clusters before the last one. */
        double before;
        @Nullable
        Cluster last;

        Session(int index, String key) {
            this.index = index;
            this.key = key;
        }
    }

    private final Map<String, Session> sessions = new LinkedHashMap<>();
    private final List<Cluster> clusters = new ArrayList<>();
    private double version = 2;
    private int changedAt;
    private boolean invalid;
    /* A resubmitted edit can name hundreds of ids of one session, whose key is expensive. */
    private @Nullable Session asked;

    /**
     * An id in terms of its session.
     *
     * @param session the UUID of the session
     * @param number  the number of the id in the session, from 1
     */
    public record SessionId(String session, int number) {}

    /** Creates a space without ids. */
    public FinalSpace() {}

    /**
     * Returns what a final id stands for.
     *
     * @throws ProtocolException if it has not been allocated
     */
    public SessionId resolve(double id) throws ProtocolException {
        int low = 0;
        int high = clusters.size();
        while (low < high) {
            int middle = low + high >>> 1;
            Cluster cluster = clusters.get(middle);
            if (id < cluster.base) {
                high = middle;
            } else if (id >= cluster.base + cluster.count) {
                low = middle + 1;
            } else {
                return new SessionId(uuid(cluster.session), (int) (cluster.before + id - cluster.base) + 1);
            }
        }
        throw new ProtocolException("the id " + JsonValue.of(id).toJson() + " has not been allocated");
    }

    /**
     * Returns the final id of an id, or -1 if it has not been allocated.
     *
     * @throws ProtocolException if the session is not a UUID
     */
    public double finalId(String session, int number) throws ProtocolException {
        Session known = asked != null && session.equals(asked.uuid) ? asked : sessions.get(key(session));
        if (known != null && known != asked) {
            var _ = uuid(known);
            asked = known;
        }
        Cluster cluster = known == null ? null : known.last;
        while (cluster != null && number <= cluster.before) {
            cluster = cluster.previous;
        }
        return cluster == null || number > cluster.before + cluster.count ? -1
                : cluster.base + number - cluster.before - 1;
    }

    @Override
    public int changedAt() {
        return changedAt;
    }

    @Override
    public void loadOrGiveUp(@Nullable String text) {
        try {
            if (text == null) {
                throw new ProtocolException(FIELD + " cannot be read");
            }
            load(text);
        } catch (ProtocolException e) {
            invalid = true;
        }
    }

    /**
     * Loads the state from a summary.
     *
     * @throws ProtocolException if the format is unknown; this instance cannot be used then
     */
    void load(String text) throws ProtocolException {
        byte[] bytes;
        try {
            bytes = Blobs.decode(JsonCasts.string(JsonValue.parse(text), FIELD));
        } catch (IllegalArgumentException e) {
            throw new ProtocolException(FIELD + " must be base64: " + e.getMessage());
        }
        int words = bytes.length / 8;
        double read = words < 4 ? 0 : number(bytes, 0);
        if (read != 2 && read != 3 || number(bytes, 1) != 0 || bytes.length % 8 != 0) {
            throw new ProtocolException(FIELD + " is of an unknown version");
        }
        double sessionCount = count(bytes, 2, "sessions");
        double clusterCount = count(bytes, 3, "clusters");
        if (4 + 2 * sessionCount + 3 * clusterCount != words) {
            throw new ProtocolException(FIELD + " has " + words + " words, which does not match its counts");
        }
        version = read;
        List<Session> byIndex = new ArrayList<>();
        int at = 4;
        for (; at < 4 + 2 * sessionCount; at += 2) {
            Session session = new Session(byIndex.size(), Hex.encode(bytes, 8 * at, 8 * at + 16));
            byIndex.add(session);
            sessions.put(session.key, session);
        }
        for (; at < words; at += 3) {
            double index = number(bytes, at);
            if (!(index >= 0 && index < sessionCount)) {
                throw new ProtocolException(FIELD + " has a cluster of the unknown session " + (int) index);
            }
            add(byIndex.get((int) index), number(bytes, at + 1), number(bytes, at + 2));
        }
    }

    @Override
    public void allocate(JsonObject allocation, int sequenceNumber) throws ProtocolException {
        if (invalid) {
            throw Fault.OPAQUE.exception("the id allocation cannot be applied, because an earlier one was invalid");
        }
        invalid = true;
        apply(allocation, sequenceNumber);
        invalid = false;
    }

    private void apply(JsonObject allocation, int sequenceNumber) throws ProtocolException {
        JsonObject ids = allocation.optionalObject("ids");
        String name = key(allocation.string("sessionId"));
        if (ids == null) {
            return;
        }
        double first = ids.integer("firstGenCount", 1, Integer.MAX_VALUE);
        double count = ids.integer("count", 1, Integer.MAX_VALUE);
        double requested = ids.integer("requestedClusterSize", 1, MAX_CLUSTER);
        Session known = sessions.get(name);
        Cluster cluster = known == null ? null : known.last;
        double expected = known == null || cluster == null ? 1 : known.before + cluster.count + 1;
        if (first != expected) {
            throw new ProtocolException("ids of session " + allocation.string("sessionId") + " start at " + (int) first
                    + ", expected " + (int) expected);
        }
        changedAt = sequenceNumber;
        Session session = known;
        if (session == null) {
            session = new Session(sessions.size(), name);
            sessions.put(name, session);
        }
        if (cluster == null) {
            add(session, requested + count, count);
            return;
        }
        double overflow = count - (cluster.capacity - cluster.count);
        if (overflow <= 0) {
            cluster.count += count;
        } else if (last() == cluster) {
            cluster.capacity += overflow + requested;
            cluster.count += count;
        } else {
            cluster.count = cluster.capacity;
            add(session, overflow + requested, overflow);
        }
    }

    @Override
    public String write() {
        byte[] bytes = new byte[8 * (4 + 2 * sessions.size() + 3 * clusters.size())];
        put(bytes, 0, version);
        put(bytes, 2, sessions.size());
        put(bytes, 3, clusters.size());
        int at = 4;
        for (String name : sessions.keySet()) {
            byte[] id = Hex.decode(name);
            if (id != null) {
                System.arraycopy(id, 0, bytes, 8 * at, 16);
            }
            at += 2;
        }
        for (Cluster cluster : clusters) {
            put(bytes, at, cluster.session.index);
            put(bytes, at + 1, cluster.capacity);
            put(bytes, at + 2, cluster.count);
            at += 3;
        }
        return new JsonString(Blobs.encode(bytes)).toJson();
    }

    @Override
    public @Nullable String allocations() {
        StringBuilder text = new StringBuilder();
        for (Cluster cluster : clusters) {
            text.append(cluster.session.key).append(' ').append((int) cluster.capacity).append(' ')
                    .append((int) cluster.count).append(' ');
        }
        return invalid ? null : text.toString();
    }

    private void add(Session session, double capacity, double count) {
        Cluster before = session.last;
        if (before != null) {
            session.before += before.capacity;
        }
        Cluster last = last();
        Cluster cluster = new Cluster(session, last == null ? 0 : last.base + last.capacity, capacity, count);
        session.last = cluster;
        clusters.add(cluster);
    }

    private @Nullable Cluster last() {
        return clusters.isEmpty() ? null : clusters.get(clusters.size() - 1);
    }

    /*
     * Returns the stored form of a session's UUID: 48, 12 and 62 bits, without version and variant, least significant
     * byte first.
     */
    private static String key(String uuid) throws ProtocolException {
        StringBuilder hex = new StringBuilder(32);
        for (int i = 0; i < uuid.length(); i++) {
            if (uuid.charAt(i) != '-') {
                hex.append(uuid.charAt(i));
            }
        }
        byte[] bytes = Hex.decode(hex.toString());
        if (bytes == null || bytes.length != 16) {
            throw new ProtocolException("sessionId must be a UUID, was " + uuid);
        }
        int third = word(bytes, 4);
        int fourth = word(bytes, 0);
        int middle = third & 0xFFF;
        int[] words = {word(bytes, 12), word(bytes, 8) & 0x3FFFFFFF | middle << 30,
            fourth << 26 | third >>> 16 << 10 | middle >>> 2, fourth >>> 6};
        byte[] out = new byte[16];
        for (int i = 0; i < 16; i++) {
            out[i] = (byte) (words[i / 4] >>> 8 * (i % 4));
        }
        return Hex.encode(out);
    }

    /* The inverse of `key`. */
    private static String uuid(Session session) {
        byte[] bytes = session.uuid == null ? Hex.decode(session.key) : null;
        if (bytes != null) {
            char[] digits = "00000000-0000-4000-8000-000000000000".toCharArray();
            int bit = 0;
            for (int i = digits.length - 1; i >= 0; i--) {
                if (digits[i] != '-' && i != 14) {
                    int digit = i == 19 ? 8 : 0;
                    for (int k = 0; k < (i == 19 ? 2 : 4); k++, bit++) {
                        digit |= (bytes[bit >> 3] >> (bit & 7) & 1) << k;
                    }
                    digits[i] = "0123456789abcdef".charAt(digit);
                }
            }
            session.uuid = new String(digits);
        }
        return session.uuid == null ? "" : session.uuid;
    }

    private static int word(byte[] bytes, int from) {
        return bytes[from] << 24 | (bytes[from + 1] & 0xFF) << 16 | (bytes[from + 2] & 0xFF) << 8
                | bytes[from + 3] & 0xFF;
    }

    private static double count(byte[] bytes, int word, String what) throws ProtocolException {
        double count = number(bytes, word);
        if (!(count >= 0 && count == (int) count)) {
            throw new ProtocolException(FIELD + " must have a valid number of " + what + ", was "
                    + JsonValue.of(count).toJson());
        }
        return count;
    }

    private static double number(byte[] bytes, int word) {
        long bits = 0;
        for (int i = 8 * word + 7; i >= 8 * word; i--) {
            bits = bits << 8 | bytes[i] & 0xFF;
        }
        return Double.longBitsToDouble(bits);
    }

    private static void put(byte[] bytes, int word, double number) {
        long bits = Double.doubleToLongBits(number);
        for (int i = 8 * word; i < 8 * word + 8; i++) {
            bytes[i] = (byte) bits;
            bits >>>= 8;
        }
    }
}
