package dev.thalweg.teavm.internal.jdk.util;

import dev.thalweg.web.platform.BrowserIds;
import org.jspecify.annotations.Nullable;

/** Stands in for the class of the JDK. TeaVM's own accepts any text, and compares the texts. */
public final class UUID implements Comparable<UUID> {
    private static final int[] DIGITS = {8, 4, 4, 4, 12};

    private final long high;
    private final long low;

    public UUID(long high, long low) {
        this.high = high;
        this.low = low;
    }

    public static UUID randomUUID() {
        return fromString(new BrowserIds().uuid());
    }

    public static UUID fromString(String text) {
        long[] halves = new long[2];
        int at = 0;
        for (int group = 0; group < DIGITS.length; group++) {
            long value = 0;
            int start = at;
            while (at < text.length() && Character.digit(text.charAt(at), 16) >= 0) {
                value = value << 4 | Character.digit(text.charAt(at++), 16);
            }
            boolean ends = group == DIGITS.length - 1 ? at == text.length() : text.startsWith("-", at);
            if (!ends || at == start || at - start > DIGITS[group]) {
                throw new IllegalArgumentException("Invalid UUID string: " + text);
            }
            halves[group / 3] = halves[group / 3] << 4 * DIGITS[group] | value;
            at++;
        }
        return new UUID(halves[0], halves[1]);
    }

    public long getMostSignificantBits() {
        return high;
    }

    public long getLeastSignificantBits() {
        return low;
    }

    @Override
    public int compareTo(UUID other) {
        return high == other.high ? Long.compare(low, other.low) : Long.compare(high, other.high);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof UUID id && compareTo(id) == 0;
    }

    @Override
    public int hashCode() {
        return Long.hashCode(high ^ low);
    }

    @Override
    public String toString() {
        StringBuilder text = new StringBuilder();
        for (int digit = 0; digit < 32; digit++) {
            if (digit >= 8 && digit <= 20 && digit % 4 == 0) {
                text.append('-');
            }
            text.append(Character.forDigit((int) ((digit < 16 ? high : low) >>> 60 - 4 * (digit % 16)) & 15, 16));
        }
        return text.toString();
    }
}
