package dev.thalweg.dds.internal;

import dev.thalweg.bytes.internal.Hex;
import dev.thalweg.dds.ChannelType;
import dev.thalweg.dds.SharedObject;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.storage.SummaryNode;
import org.jspecify.annotations.Nullable;

/**
 * Generates the compressed ids of one container. They belong to a session, which outlasts connections, and are numbered
 * from 1. Other clients can resolve an id after an allocation that contains it has been sequenced.
 */
public abstract class DocumentIds {
    /* Ids are allocated in advance, so that few batches need an allocation. */
    private static final int BLOCK = 256;

    private @Nullable String session;
    private int generated;
    private int allocated;

    /** Creates a session without ids. */
    protected DocumentIds() {}

    /** Returns the ids of a channel that has no container. Its allocations take effect immediately. */
    public static DocumentIds alone(String replica) {
        FinalSpace space = new FinalSpace();
        return new DocumentIds() {
            @Override
            public FinalSpace space() {
                return space;
            }

            @Override
            protected String newSession() {
                byte[] hash = new byte[4];
                for (int i = 0; i < 4; i++) {
                    hash[i] = (byte) (replica.hashCode() >>> 8 * i);
                }
                return Hex.encode(hash) + "-0000-4000-8000-000000000000";
            }

            @Override
            protected void submit(JsonObject allocation, Runnable rolledBack) {
                try {
                    space.allocate(allocation, 0);
                } catch (ProtocolException e) {
                    throw new IllegalStateException(e.getMessage(), e);
                }
            }
        };
    }

    /** Returns the sequenced allocations of all sessions, or null if the program has no ID compressor. */
    public abstract @Nullable FinalSpace space();

    /** Returns a random UUID of version 4. Called at most once. */
    protected abstract String newSession();

    /**
     * Sends an allocation before the next operation, and again after a reconnect until it is sequenced.
     *
     * @param rolledBack runs if the allocation is taken back with its batch
     */
    protected abstract void submit(JsonObject allocation, Runnable rolledBack);

    /** Creates an empty channel, which gets these ids if it needs compressed ids. */
    public final <C extends SharedObject<?, ?>> C create(ChannelType<C> type, String id, String replica) {
        return type instanceof TreeChannelType<C> trees ? trees.create(id, this) : type.create(id, replica);
    }

    /** Loads a channel, which gets these ids if it needs compressed ids. */
    public final <C extends SharedObject<?, ?>> C load(ChannelType<C> type, String id, String replica,
            SummaryNode.Tree summary) throws ProtocolException {
        return type instanceof TreeChannelType<C> trees ? trees.load(id, summary, this)
                : type.load(id, replica, summary);
    }

    /** Returns the UUID of the session. */
    public final String session() {
        if (session == null) {
            session = newSession();
        }
        return session;
    }

    /** Returns the number of a new id. */
    public final int generate() {
        return ++generated;
    }

    /** Allocates all generated ids. Must be called before an operation that may contain them is submitted. */
    public final void allocate() {
        int before = allocated;
        if (generated <= before) {
            return;
        }
        allocated = generated + BLOCK - 1;
        JsonValue first = JsonValue.of(before + 1);
        JsonValue count = JsonValue.of(allocated - before);
        JsonObject ids = JsonObject.builder().put("firstGenCount", first).put("count", count)
                .put("requestedClusterSize", 2 * BLOCK).put("localIdRanges", JsonArray.of(JsonArray.of(first, count)))
                .build();
        submit(JsonObject.of("sessionId", JsonValue.of(session()), "ids", ids), () -> allocated = before);
    }

    /**
     * Returns the UUID of an id: that of its session plus its number minus 1, counted in the 122 bits that vary.
     *
     * @param session a UUID in lower case
     */
    public static String uuid(String session, int number) {
        char[] digits = session.toCharArray();
        int carry = number - 1;
        for (int i = digits.length - 1; i >= 0 && carry != 0; i--) {
            if (digits[i] != '-' && i != 14) {
                // The two upper bits of digit 19 are the variant, and digit 14 is the version.
                int bits = i == 19 ? 2 : 4;
                int mask = (1 << bits) - 1;
                int digit = digits[i] <= '9' ? digits[i] - '0' : digits[i] - 'a' + 10;
                int sum = (digit & mask) + (carry & mask);
                digits[i] = "0123456789abcdef".charAt(digit & ~mask & 15 | sum & mask);
                carry = (carry >>> bits) + (sum >>> bits);
            }
        }
        return new String(digits);
    }
}
