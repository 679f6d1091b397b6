package dev.thalweg.container.internal.edits;

import dev.thalweg.container.internal.format.EncodedHandles;

/** What a program knows about the built-in data structures that it lacks. */
final class UnknownChannels {
    static final String HINT = "; in JavaScript, only thalweg/full has all built-in types, and a Java page has those"
            + " whose TYPE its code names";

    private UnknownChannels() {}

    /**
     * Returns whether the leave of a client can change a channel without an operation: its jobs go back into a queue, its
     * tasks to the next client, and a pact no longer waits for it.
     */
    static boolean mayChangeAtLeave(Channel channel, String clientId) {
        // The classes of these types would add to the size of the program.
        String type = channel.attributes().type();
        return (type.endsWith("/consensus-queue") || type.endsWith("/task-manager") || type.endsWith("/pact-map"))
                && (channel.hasChanged() || EncodedHandles.mayContain(channel.unread(), clientId));
    }
}
