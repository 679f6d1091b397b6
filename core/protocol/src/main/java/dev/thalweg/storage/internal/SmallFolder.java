package dev.thalweg.storage.internal;

import dev.thalweg.storage.SummaryNode;
import java.util.AbstractMap;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The unmodifiable entries of a folder that has one or two. Each string of a document has two such folders, for which hash
 * tables would take more memory than most texts.
 */
public final class SmallFolder extends AbstractMap<String, SummaryNode> {
    private final String firstName;
    private final SummaryNode first;
    private final String secondName;
    private final @Nullable SummaryNode second;

    /** Creates the entries. The names must differ, unless {@code second} is null. */
    SmallFolder(String firstName, SummaryNode first, String secondName, @Nullable SummaryNode second) {
        this.firstName = firstName;
        this.first = first;
        this.secondName = secondName;
        this.second = second;
    }

    @Override
    public @Nullable SummaryNode get(@Nullable Object name) {
        return firstName.equals(name) ? first : secondName.equals(name) ? second : null;
    }

    @Override
    public Set<Entry<String, SummaryNode>> entrySet() {
        Map<String, SummaryNode> entries = new LinkedHashMap<>();
        entries.put(firstName, first);
        if (second != null) {
            entries.put(secondName, second);
        }
        return Collections.unmodifiableMap(entries).entrySet();
    }
}
