package dev.thalweg.service.internal.cluster;

import dev.thalweg.json.ProtocolException;

/** A message between two nodes. Its binary form starts with a byte that identifies its type. */
/*
 * During an upgrade, nodes of two successive releases exchange messages. So a change of the format needs two releases: the
 * first one reads the old and the new format and still writes the old one, and the second one writes the new format. New
 * types and additional fields are changes, too, unless they are sent only to a node that has shown that it knows them.
 * The beginning of a connection, in NodeSockets, never changes, nor do the
 * version and the document with which a request begins, in Arrival.
 */
sealed interface NodeMessage permits RelayMessage, SyncMessage {
    /** The format of all messages and requests that this release reads and writes. */
    byte VERSION = 1;

    /** Appends the binary form. */
    void write(MessageWriter out);

    /** Reads the binary form. */
    static NodeMessage read(MessageReader in) throws ProtocolException {
        byte type = in.number8();
        return type < SyncMessage.FIRST_TYPE ? RelayMessage.read(type, in) : SyncMessage.read(type, in);
    }
}
