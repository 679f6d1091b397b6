package dev.thalweg.richtext.internal.markup;

/** The replacement of one range of some HTML. */
record Splice(int at, String removed, String inserted) {
    /** Returns the shortest splice that turns one version into another. */
    static Splice between(String before, String after) {
        int most = Math.min(before.length(), after.length());
        int head = 0;
        while (head < most && before.charAt(head) == after.charAt(head)) {
            head++;
        }
        int tail = 0;
        while (head + tail < most
                && before.charAt(before.length() - 1 - tail) == after.charAt(after.length() - 1 - tail)) {
            tail++;
        }
        return new Splice(head, before.substring(head, before.length() - tail),
                after.substring(head, after.length() - tail));
    }

    /** Returns such a splice that begins and ends neither in a word nor in a tag. */
    static Splice ofWords(String before, String after) {
        Splice shortest = between(before, after);
        int from = shortest.at;
        int tag = before.lastIndexOf('<', from - 1);
        if (tag > before.lastIndexOf('>', from - 1)) {
            from = tag;
        } else {
            while (from > 0 && isInWord(before.charAt(from - 1))) {
                from--;
            }
        }
        int to = shortest.end();
        int tagEnd = before.indexOf('>', to);
        if (tagEnd >= 0 && before.lastIndexOf('<', tagEnd) < to) {
            to = tagEnd + 1;
        } else {
            while (to < before.length() && isInWord(before.charAt(to))) {
                to++;
            }
        }
        return new Splice(from, before.substring(from, to), after.substring(from, to + shortest.growth()));
    }

    private static boolean isInWord(char character) {
        return character != '<' && character != '>' && !Leaf.isSpace(character) && !Character.isIdeographic(character);
    }

    /** Returns the end of the range before the replacement. */
    int end() {
        return at + removed.length();
    }

    int growth() {
        return inserted.length() - removed.length();
    }

    Splice inverse() {
        return new Splice(at, inserted, removed);
    }

    /** Returns whether two splices of the same version overlap or are adjacent. */
    boolean touches(Splice other) {
        return at <= other.end() && other.at <= end();
    }

    String applyTo(String html) {
        return html.substring(0, at) + inserted + html.substring(end());
    }

    /** Returns this splice for the version after another one. If they touch, it also reverts that one. */
    Splice after(Splice other) {
        if (!touches(other)) {
            return other.at < at ? new Splice(at + other.growth(), removed, inserted) : this;
        }
        String head = other.removed.substring(0, Math.max(at - other.at, 0));
        String tail = other.removed.substring(other.removed.length() - Math.max(other.end() - end(), 0));
        int from = Math.min(at, other.at);
        return new Splice(from,
                new Splice(other.at - from, other.removed, other.inserted).applyTo(head + removed + tail),
                head + inserted + tail);
    }
}
