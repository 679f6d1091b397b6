package dev.thalweg.teavm.internal.page;

import dev.thalweg.dds.ChannelType;
import java.util.ArrayList;
import java.util.List;

/** The data structures whose {@code TYPE} the code of this page names. Each other one would add to its size. */
public final class NamedTypes {
    private static final List<ChannelType<?>> ALL = new ArrayList<>();

    private NamedTypes() {}

    public static List<ChannelType<?>> all() {
        if (ALL.isEmpty()) {
            addAll();
        }
        return ALL;
    }

    /* TypeNames writes its body when it has seen the whole program. */
    private static native void addAll();

    public static void add(ChannelType<?> type) {
        ALL.add(type);
    }
}
