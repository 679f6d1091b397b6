package dev.thalweg.bench.breadth;

/**
 * The times of one step, in milliseconds.
 *
 * @param api {@code npm}, {@code Java} or {@code HTTP}, or the name of a peer
 * @param size the usual one
 * @param large the time at ten times that size
 */
record Row(String api, String feature, String step, int size, double usual, double large) {
    /** Reads a line of {@code main.ts}. */
    static Row parse(String line) {
        String[] fields = line.split("\t", -1);
        return new Row(fields[0].equals("Thalweg") ? "npm" : fields[0], fields[1], fields[2],
                Integer.parseInt(fields[3]), Double.parseDouble(fields[4]), Double.parseDouble(fields[5]));
    }

    boolean isPeer() {
        return api.equals("Yjs") || api.equals("Loro");
    }

    /** Returns the text that a filter is matched with. */
    static String title(String api, String feature, String step) {
        return api + ": " + feature + ": " + step;
    }

    String title() {
        return title(api, feature, step);
    }

    double growth() {
        return large / usual;
    }
}
