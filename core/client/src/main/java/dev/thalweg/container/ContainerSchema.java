package dev.thalweg.container;

import dev.thalweg.dds.ChannelType;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The initial objects of a document: the channels that programs find by constant keys.
 *
 * <p>Loading a document adds the objects that it lacks, as empty ones, and waits for that. Clients that do so concurrently
 * receive the same objects. A document that has none of the objects is of another type, and fails with the code 422.
 *
 * <p>A client may be unable to add an object: it may not write, it has no connection, or a rule rejects the object.
 * Loading succeeds then, too. The object is empty, and {@linkplain Container#canEdit accepts no edits} until any client
 * has added it. {@link ContainerEvent.ChannelAttached} announces that.
 *
 * <p>In detail, a client cannot add an object if its user is a viewer or a commenter, if the document is locked, or if
 * a rule whose type lacks the object rejects it. No object is added either if the document is opened by {@code read},
 * by a projection, or at a point in its history. A tree that has an initial value shows that value instead of being
 * empty.
 */
public final class ContainerSchema {
    private final Map<String, ChannelType<?>> objects;
    private final boolean fitsAnyDocument;
    private final int release;

    private ContainerSchema(Map<String, ChannelType<?>> objects, boolean fitsAnyDocument, int release) {
        this.release = release;
        this.objects = objects;
        this.fitsAnyDocument = fitsAnyDocument;
    }

    /** Returns a builder for a schema. */
    public static Builder builder() {
        return new Builder();
    }

    /** Returns a copy that also fits a document that has none of its objects. */
    public ContainerSchema forAnyDocument() {
        return new ContainerSchema(objects, true, release);
    }

    /**
     * Returns a copy that belongs to a release of the application. Clients send the number with their edits. If the types
     * of a document's rules have a lower one, the service defers the edits that it would otherwise reject, until it has
     * been updated. So a rolling deployment loses no edit that only the new release permits.
     *
     * @throws IllegalArgumentException if it is negative
     */
    public ContainerSchema release(int number) {
        if (number < 0) {
            throw new IllegalArgumentException("the release must be at least 0, was " + number);
        }
        return new ContainerSchema(objects, fitsAnyDocument, number);
    }

    /** Returns the {@linkplain #release(int) release}, which by default is 0. */
    public int release() {
        return release;
    }

    /** Returns whether this is the result of {@link #forAnyDocument}. */
    public boolean fitsAnyDocument() {
        return fitsAnyDocument;
    }

    /** Returns the channel types by key, in the order in which they were added. */
    public Map<String, ChannelType<?>> objects() {
        return objects;
    }

    /** A builder for schemas. */
    public static final class Builder {
        private final Map<String, ChannelType<?>> objects = new LinkedHashMap<>();

        private Builder() {}

        /**
         * Adds an initial object.
         *
         * @throws IllegalArgumentException if there is already one with this key
         */
        public Builder object(String key, ChannelType<?> type) {
            if (objects.put(key, type) != null) {
                throw new IllegalArgumentException("duplicate initial object " + key);
            }
            return this;
        }

        /** Returns the schema. */
        public ContainerSchema build() {
            return new ContainerSchema(Collections.unmodifiableMap(new LinkedHashMap<>(objects)), false, 0);
        }
    }
}
