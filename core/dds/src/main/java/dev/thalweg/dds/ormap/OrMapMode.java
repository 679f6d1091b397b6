package dev.thalweg.dds.ormap;

/** The kind of the values of a map. It cannot be changed. */
public enum OrMapMode {
    /** A counter that supports increments and decrements. */
    TALLY("tally"),
    /** Any JSON value. The last write wins. */
    REGISTER("register");

    private final String word;

    OrMapMode(String word) {
        this.word = word;
    }

    /** Returns the name in summaries. */
    public String word() {
        return word;
    }
}
