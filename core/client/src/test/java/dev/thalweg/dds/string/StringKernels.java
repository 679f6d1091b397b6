package dev.thalweg.dds.string;

import dev.thalweg.dds.internal.ChannelDriver;
import java.util.Objects;

/** Lets tests of containers look into a string. */
public final class StringKernels {
    private StringKernels() {}

    /** Returns whether a string has replaced the segments of its summary by a sequence. */
    public static boolean isBuilt(SharedString string) {
        return ((StringKernel) Objects.requireNonNull(ChannelDriver.positional(string))).stored == null;
    }
}
