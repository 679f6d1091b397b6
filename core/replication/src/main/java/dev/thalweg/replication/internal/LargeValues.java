package dev.thalweg.replication.internal;

import dev.thalweg.platform.Outcome;
import dev.thalweg.replication.internal.KeyValueStore.Entry;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Stores values of any size as numbered parts below a prefix, and deletes ranges of keys. Neither is atomic. */
final class LargeValues {
    /** Sorts after all characters of keys. */
    static final String END = "~";

    private final KeyValueStore store;

    LargeValues(KeyValueStore store) {
        this.store = store;
    }

    /** Returns ten digits, so that keys are sorted like their numbers. */
    static String digits(int number) {
        String digits = Integer.toString(number);
        return "0000000000".substring(digits.length()) + digits;
    }

    void write(String prefix, byte[] bytes, Outcome<?> failure, Runnable then) {
        write(prefix, bytes, 0, failure, then);
    }

    private void write(String prefix, byte[] bytes, int from, Outcome<?> failure, Runnable then) {
        List<Entry> parts = new ArrayList<>();
        int start = from;
        while (start < bytes.length && parts.size() < KeyValueStore.MAX_VALUES) {
            int end = Math.min(bytes.length, start + KeyValueStore.MAX_VALUE);
            parts.add(Entry.set(prefix + digits(start), Arrays.copyOfRange(bytes, start, end)));
            start = end;
        }
        int next = start;
        if (parts.isEmpty()) {
            then.run();
        } else {
            store.commit("", "", parts, Outcome.then(failure, done -> write(prefix, bytes, next, failure, then)));
        }
    }

    /** Reads a value. The result is null if a part is missing. */
    void read(String prefix, int length, Outcome<byte @Nullable []> outcome) {
        read(prefix, new byte[length], 0, outcome);
    }

    private void read(String prefix, byte[] bytes, int from, Outcome<byte @Nullable []> outcome) {
        if (from == bytes.length) {
            outcome.succeeded(bytes);
            return;
        }
        store.list(prefix + digits(from), prefix + END, KeyValueStore.MAX_VALUES, Outcome.then(outcome, parts -> {
            int start = from;
            for (Entry part : parts) {
                byte[] value = part.bytes();
                if (!part.key().equals(prefix + digits(start)) || value.length > bytes.length - start) {
                    break;
                }
                System.arraycopy(value, 0, bytes, start, value.length);
                start += value.length;
            }
            if (start == from) {
                outcome.succeeded(null);
            } else {
                read(prefix, bytes, start, outcome);
            }
        }));
    }

    /** Deletes the keys that are at least {@code from} and less than {@code to}. */
    void delete(String from, String to, Outcome<?> failure, Runnable then) {
        store.list(from, to, KeyValueStore.MAX_DELETIONS, Outcome.then(failure, found -> {
            List<Entry> deletions = new ArrayList<>();
            found.forEach(entry -> deletions.add(Entry.delete(entry.key())));
            if (deletions.isEmpty()) {
                then.run();
            } else {
                store.commit("", "", deletions, Outcome.then(failure, done -> delete(from, to, failure, then)));
            }
        }));
    }
}
