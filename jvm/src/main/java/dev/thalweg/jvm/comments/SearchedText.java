package dev.thalweg.jvm.comments;

import java.util.Arrays;

/** The characters of a text. After some searches it builds an index, so that further ones do not read them all. */
final class SearchedText {
    /** The length of the shortest string that can be searched for. */
    static final int MIN_LENGTH = 5;
    /* Building the index takes about as long as these. */
    private static final int UNINDEXED_SEARCHES = 50;
    private static final int NONE = -1;

    final String characters;
    private int searches;
    /* By the hash of MIN_LENGTH characters: their last position, and how many there are. */
    private int[] last = {};
    private int[] counts = {};
    /* By position: the previous one with the same hash. */
    private int[] previous = {};

    SearchedText(String characters) {
        this.characters = characters;
    }

    /** Returns whether a string occurs more than once. */
    boolean repeats(String part) {
        if (++searches <= UNINDEXED_SEARCHES) {
            return characters.indexOf(part, characters.indexOf(part) + 1) >= 0;
        } else if (last.length == 0) {
            index();
        }
        int rarest = 0;
        for (int at = 1; at + MIN_LENGTH <= part.length(); at++) {
            rarest = counts[hash(part, at)] < counts[hash(part, rarest)] ? at : rarest;
        }
        int found = 0;
        for (int at = last[hash(part, rarest)]; at != NONE && found < 2; at = previous[at]) {
            found += characters.startsWith(part, at - rarest) ? 1 : 0;
        }
        return found > 1;
    }

    private void index() {
        last = new int[characters.length() + 1];
        counts = new int[last.length];
        previous = new int[last.length];
        Arrays.fill(last, NONE);
        for (int at = 0; at + MIN_LENGTH <= characters.length(); at++) {
            int hash = hash(characters, at);
            previous[at] = last[hash];
            last[hash] = at;
            counts[hash]++;
        }
    }

    private int hash(String text, int from) {
        int hash = 0;
        for (int at = from; at < from + MIN_LENGTH; at++) {
            hash = 131 * hash + text.charAt(at);
        }
        return Math.floorMod(hash, last.length);
    }
}
