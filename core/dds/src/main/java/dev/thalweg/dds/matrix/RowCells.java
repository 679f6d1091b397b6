package dev.thalweg.dds.matrix;

import dev.thalweg.json.JsonNumber;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The contents of one row by the numbers of their columns. Adjacent numbers are stored in pages of doubles, which take
 * a quarter of the memory of their objects.
 */
final class RowCells {
    private static final int PAGE_BITS = 8;
    private static final int PAGE = 1 << PAGE_BITS;
    private static final int FIRST_LENGTH = 4;

    /* An object hides the number at its index. That saves work while a write to a number is pending. */
    private final SparseArray objects = new SparseArray();
    /* Arrays of doubles, with NaN where there is no number. */
    private final SparseArray pages = new SparseArray();

    @Nullable
    Object get(int index) {
        Object object = objects.get(index);
        if (object != null) {
            return object;
        }
        double[] page = (double[]) pages.get(index >>> PAGE_BITS);
        return has(page, index & PAGE - 1) && page != null ? new JsonNumber(page[index & PAGE - 1]) : null;
    }

    /** Sets an element, or removes it for null. Returns whether there was one. */
    boolean set(int index, @Nullable Object element) {
        double[] page = (double[]) pages.get(index >>> PAGE_BITS);
        int slot = index & PAGE - 1;
        boolean hadObject = objects.get(index) != null;
        boolean hadNumber = has(page, slot);
        Object object = element;
        // A page does not grow for a distant number, because empty cells must not take memory.
        if (element instanceof JsonNumber number && slot < (page == null ? FIRST_LENGTH : 2 * page.length)) {
            (page != null && slot < page.length ? page : grow(index, page))[slot] = number.value();
            object = null;
        } else if (hadNumber && page != null && !(element instanceof Cell)) {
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
        pages.forEach(0, Integer.MAX_VALUE, (number, element) -> {
            double[] page = (double[]) element;
            for (int slot = 0; slot < page.length; slot++) {
                if (has(page, slot) && objects.get(number << PAGE_BITS | slot) == null) {
                    visitor.visit(number << PAGE_BITS | slot, new JsonNumber(page[slot]));
                }
            }
        });
    }

    private static boolean has(double @Nullable [] page, int slot) {
        return page != null && slot < page.length && !Double.isNaN(page[slot]);
    }

    private double[] grow(int index, double @Nullable [] page) {
        double[] grown = page == null ? new double[FIRST_LENGTH] : Arrays.copyOf(page, 4 * page.length);
        Arrays.fill(grown, page == null ? 0 : page.length, grown.length, Double.NaN);
        pages.set(index >>> PAGE_BITS, grown);
        return grown;
    }

    private void clear(int index, double[] page) {
        page[index & PAGE - 1] = Double.NaN;
        for (double number : page) {
            if (!Double.isNaN(number)) {
                return;
            }
        }
        pages.set(index >>> PAGE_BITS, null);
    }
}
