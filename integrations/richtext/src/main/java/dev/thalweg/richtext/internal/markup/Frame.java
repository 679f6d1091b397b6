package dev.thalweg.richtext.internal.markup;

import java.util.List;
import org.jsoup.nodes.Element;
import org.jspecify.annotations.Nullable;

/**
 * An element of the new HTML. Consecutive leaves share it if their frames are equal up to this one.
 *
 * @param origin  the element of the column or the export
 * @param look    has the name and the attributes to write
 * @param copyFor the new block or container for which the origin is repeated, or null
 * @param lead    the HTML of the checkbox or the bullet that it begins with
 */
record Frame(Element origin, Element look, @Nullable Object copyFor, String lead) {
    static Frame of(Element element) {
        return new Frame(element, element, null, "");
    }

    static List<Frame> of(List<Element> path) {
        return path.stream().map(Frame::of).toList();
    }

    boolean isUnchanged() {
        return look.equals(origin) && copyFor == null;
    }

    static int shared(List<Frame> one, List<Frame> other) {
        int count = 0;
        while (count < one.size() && count < other.size() && one.get(count).equals(other.get(count))) {
            count++;
        }
        return count;
    }

    static int indexOf(List<Frame> frames, Element origin) {
        int index = frames.size() - 1;
        while (index >= 0 && !frames.get(index).origin.equals(origin)) {
            index--;
        }
        return index;
    }

    /** Returns what applies inside some frames. */
    static ColumnFormat.Inherited inside(List<Frame> frames, ColumnFormat.Inherited outside,
            ColumnFormat.Reading rules) {
        ColumnFormat.Inherited inherited = outside;
        for (Frame frame : frames) {
            inherited = rules.inside(frame.look, inherited);
        }
        return inherited;
    }
}
