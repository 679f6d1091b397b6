package dev.thalweg.dds.matrix;

import dev.thalweg.json.JsonNumber;
import java.util.Arrays;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The contents of one row by the numbers of their columns. Adjacent numbers are stored in pages of doubles, which take
 * a quarter of the memory of their objects.
 */
final class RowCells {
    /* Pages are long because each has the overhead of a typed array in JavaScript. */
    private static final int PAGE_BITS = 9;
    private static final int PAGE = 1 << PAGE_BITS;
    private static final int FIRST_LENGTH = 4;
    private static final double[] NO_PAGE = {};
    private static final double[][] NO_PAGES = {};

    private final IntSupplier width;
    /* An object hides the number at its index. That saves work while a write to a number is pending. */
    private final SparseArray objects = new SparseArray();
    /* NaN stands where there is no number. */
    private double[][] pages = NO_PAGES;

    /** Creates an empty row. The width may grow, and is always greater than an index that is set. */
    RowCells(IntSupplier width) {
        this.width = width;
    }

    @Nullable
    Object get(int index) {
        Object object = objects.get(index);
        if (object != null) {
            return object;
        }
        double[] page = page(index);
        return has(page, index & PAGE - 1) ? new JsonNumber(page[index & PAGE - 1]) : null;
    }

    /** Sets an element, or removes it for null. Returns whether there was one. */
    boolean set(int index, @Nullable Object element) {
        double[] page = page(index);
        int slot = index & PAGE - 1;
        boolean hadObject = objects.get(index) != null;
        boolean hadNumber = has(page, slot);
        Object object = element;
        // A page does not grow for a distant number, because empty cells must not take memory.
        if (element instanceof JsonNumber number && (slot < 2 * page.length || slot < FIRST_LENGTH)) {
            (slot < page.length ? page : grow(index, page))[slot] = number.value();
            object = null;
        } else if (hadNumber && !(element instanceof Cell)) {
            clear(index, page);
        }
        if (hadObject || object != null) {
            objects.set(index, object);
        }
        return hadObject || hadNumber;
    }

    /** Visits the elements, in no particular order. */
    void forEach(SparseArray.Visitor visitor) {
        objects.forEach(0, Integer.MAX_VALUE, visitor);
        for (int number = 0; number < pages.length; number++) {
            double[] page = pages[number];
            for (int slot = 0; slot < page.length; slot++) {
                if (has(page, slot) && objects.get(number << PAGE_BITS | slot) == null) {
                    visitor.visit(number << PAGE_BITS | slot, new JsonNumber(page[slot]));
                }
            }
        }
    }

    private double[] page(int index) {
        return index >>> PAGE_BITS < pages.length ? pages[index >>> PAGE_BITS] : NO_PAGE;
    }

    private static boolean has(double[] page, int slot) {
        return slot < page.length && !Double.isNaN(page[slot]);
    }

    private double[] grow(int index, double[] page) {
        int number = index >>> PAGE_BITS;
        if (number >= pages.length) {
            double[][] more = new double[Math.max(number + 1, 2 * pages.length)][];
            for (int i = 0; i < more.length; i++) {
                more[i] = i < pages.length ? pages[i] : NO_PAGE;
            }
            pages = more;
        }
        int length = page.length;
        // A row that has reached the end of a page is likely to fill the next one.
        int wanted = number > 0 && has(pages[number - 1], PAGE - 1) ? PAGE : Math.max(FIRST_LENGTH, 4 * length);
        // A page ends at the last column, but grows by a quarter at least, in case columns are added one by one.
        int useful = Math.max(width.getAsInt() - (number << PAGE_BITS), length + length / 4);
        double[] grown = Arrays.copyOf(page, Math.min(PAGE, Math.min(wanted, useful)));
        Arrays.fill(grown, length, grown.length, Double.NaN);
        pages[number] = grown;
        return grown;
    }

    private void clear(int index, double[] page) {
        int slot = index & PAGE - 1;
        page[slot] = Double.NaN;
        // The search starts at the neighbors, because rows are mostly cleared from one end.
        for (int distance = 1; distance < page.length; distance++) {
            if (has(page, slot + distance) || distance <= slot && has(page, slot - distance)) {
                return;
            }
        }
        pages[index >>> PAGE_BITS] = NO_PAGE;
    }
}
