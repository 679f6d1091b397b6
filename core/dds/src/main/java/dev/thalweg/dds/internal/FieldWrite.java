package dev.thalweg.dds.internal;

import org.jspecify.annotations.Nullable;

/** A pending operation that may do nothing but replace the value of one field, as each key does in the input of a form. */
public interface FieldWrite {
    /** Returns an object that is the same for all writes to that field, or null if the operation does something else. */
    @Nullable
    Object field();
}
