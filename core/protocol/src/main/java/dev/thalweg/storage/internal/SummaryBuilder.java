package dev.thalweg.storage.internal;

import dev.thalweg.storage.SummaryNode;
import java.util.LinkedHashMap;
import java.util.Map;

/** Builds a summary tree from entries in order. */
public final class SummaryBuilder {
    private final Map<String, SummaryNode> entries = new LinkedHashMap<>();

    /** Adds a text blob. */
    public SummaryBuilder text(String name, String text) {
        return put(name, SummaryNode.Blob.of(text));
    }

    /** Adds an entry of any type. */
    public SummaryBuilder put(String name, SummaryNode node) {
        entries.put(name, node);
        return this;
    }

    /** Returns the tree. */
    public SummaryNode.Tree build() {
        return new SummaryNode.Tree(entries);
    }
}
