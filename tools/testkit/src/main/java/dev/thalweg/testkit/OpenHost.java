package dev.thalweg.testkit;

import dev.thalweg.dds.internal.ChannelHost;

/** The host of an attached channel that always accepts edits, in place of a container. */
public abstract class OpenHost implements ChannelHost {
    @Override
    public final boolean attached() {
        return true;
    }

    @Override
    public final boolean writable() {
        return true;
    }

    @Override
    public final void requireWritable() {}

    @Override
    public final void changed() {}
}
