package dev.thalweg.container.internal.format;

import org.jspecify.annotations.Nullable;

/**
 * The ids of batches, which have the form {@code ORIGIN_[NUMBER]}. Each opening of a store has a random origin and numbers
 * its batches, so that consecutive ones can be sent as one, with the id of the first and their count.
 */
public final class BatchIds {
    /** Precedes the number of the repetition in an id. */
    public static final String REPETITION = "+again";

    private BatchIds() {}

    /** Returns the id of a batch that was not resubmitted. */
    public static String id(String clientId, int csn) {
        return clientId + "_[" + csn + "]";
    }

    /** Returns the id of the batch that repeats the cancelled operations of another one. All clients derive the same. */
    public static String repetition(String id) {
        int end = id.lastIndexOf('_');
        int mark = id.lastIndexOf(REPETITION);
        int count = mark < 0 ? 0 : Integer.parseInt(id.substring(mark + REPETITION.length(), end));
        return id.substring(0, mark < 0 ? end : mark) + REPETITION + (count + 1) + id.substring(end);
    }

    /** Returns the part of an id that all batches of an opening have in common. */
    public static String origin(String id) {
        return id.substring(0, id.lastIndexOf('[') + 1);
    }

    /** Returns how many batches after the first one its origin made the second, or -1 if it did not. */
    public static int distance(@Nullable String first, @Nullable String second) {
        return first == null || second == null || !origin(first).equals(origin(second)) ? -1
                : Math.max(-1, number(second) - number(first));
    }

    /** Returns whether a message with these marks contains a batch. */
    public static boolean contains(MessageDecoder.Marks marks, @Nullable String id) {
        int distance = distance(marks.batchId(), id);
        return distance >= 0 && distance < marks.batchCount();
    }

    private static int number(String id) {
        int number = 0;
        for (int i = id.lastIndexOf('[') + 1; i < id.length() - 1; i++) {
            number = 10 * number + id.charAt(i) - '0';
        }
        return number;
    }
}
