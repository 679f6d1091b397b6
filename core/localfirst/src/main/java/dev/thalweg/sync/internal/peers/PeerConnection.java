package dev.thalweg.sync.internal.peers;

import dev.thalweg.eventgraph.internal.ConnectionCodec;
import dev.thalweg.eventgraph.internal.FrameCodec;
import dev.thalweg.eventgraph.internal.SyncFrame;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.sync.internal.Frames;
import dev.thalweg.sync.internal.PeerChannel;
import dev.thalweg.sync.internal.Replica;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** One connection to another peer. Encodes messages, splits them into parts, and closes if the other peer's are invalid. */
public final class PeerConnection implements PeerChannel.Listener {
    /* The types of messages besides those of Frames. */
    static final int HELLO = 32;
    public static final int HAVE = 33;
    public static final int ANSWER = 34;
    public static final int NOTICE = 35;

    static final int VERSION = 1;
    static final int MAX_MESSAGE = 32 * 1024 * 1024;
    /* The contents of a part in bytes. All browsers accept messages of 16 KiB. */
    static final int PART = 16 * 1024 - 1;
    /* From this number of buffered bytes on, only responses are sent. */
    private static final int CONGESTED = 1024 * 1024;

    final String peer;
    final int number;
    /** Whether this end has opened the connection. */
    final boolean calls;
    final boolean direct;
    final double created;

    private final Owner owner;
    private final String kind;
    private final FrameCodec codec;
    private final List<byte[]> parts = new ArrayList<>();
    private int partsSize;
    private @Nullable PeerChannel channel;
    private boolean usable;
    private boolean greeted;

    /** Receives the events of connections; none after {@link #close}. */
    interface Owner {
        void signal(PeerConnection connection, String data);

        /** The result of {@link #isUsable} has changed. */
        void changed(PeerConnection connection);

        void received(PeerConnection connection, SyncFrame frame, int bytes) throws ProtocolException;

        void invalid(String peer, String reason);

        void lost(PeerConnection connection);
    }

    PeerConnection(String peer, int number, boolean calls, boolean direct, Replica<?> replica, double now,
            Owner owner) {
        this.peer = peer;
        this.number = number;
        this.calls = calls;
        this.direct = direct;
        this.owner = owner;
        created = now;
        kind = replica.storedKind();
        codec = new ConnectionCodec(replica.kind());
        usable = !direct;
    }

    void attach(PeerChannel opened) {
        channel = opened;
        send(HELLO, JsonObject.builder().put("version", VERSION).put("kind", kind).build());
    }

    /** Returns whether the other peer has ever responded. */
    boolean isGreeted() {
        return greeted;
    }

    boolean isUsable() {
        return channel != null && usable && greeted;
    }

    /** Returns whether messages would be sent without much delay. */
    boolean hasRoom() {
        return channel != null && isUsable() && channel.buffered() < CONGESTED;
    }

    /** Returns whether the other peer requests more than it reads. */
    boolean isOverloaded() {
        return channel != null && channel.buffered() > 2 * MAX_MESSAGE;
    }

    void send(int type, JsonValue head) {
        send(Frames.of(type, head));
    }

    void send(SyncFrame frame) {
        PeerChannel open = channel;
        if (open == null) {
            return;
        }
        byte[] bytes = codec.write(frame);
        for (int at = 0; at < bytes.length; at += PART) {
            int length = Math.min(PART, bytes.length - at);
            byte[] part = new byte[1 + length];
            part[0] = (byte) (at + length < bytes.length ? 1 : 0);
            System.arraycopy(bytes, at, part, 1, length);
            open.send(part);
        }
    }

    /** Passes a signal of the other end to the channel. */
    void signaled(String data) {
        if (channel != null) {
            channel.signal(data);
        }
    }

    void close() {
        PeerChannel open = channel;
        channel = null;
        parts.clear();
        if (open != null) {
            open.close();
        }
    }

    @Override
    public void signal(String data) {
        if (channel != null) {
            owner.signal(this, data);
        }
    }

    @Override
    public void usable(boolean now) {
        if (channel != null && usable != now) {
            usable = now;
            owner.changed(this);
        }
    }

    @Override
    public void received(byte[] part) {
        if (channel == null) {
            return;
        }
        try {
            byte[] message = assemble(part);
            if (message != null) {
                handle(codec.read(message, Frames.MAX_OPERATIONS), message.length);
            }
        } catch (ProtocolException e) {
            owner.invalid(peer, String.valueOf(e.getMessage()));
        }
    }

    private byte @Nullable [] assemble(byte[] part) throws ProtocolException {
        int length = part.length - 1;
        if (length < 1 || !(part[0] == 0 && length <= PART || part[0] == 1 && length == PART)) {
            throw new ProtocolException(
                    "a part must be 0 and at most " + PART + " bytes, or 1 and exactly as many, had "
                            + part.length + " bytes");
        }
        partsSize += length;
        if (partsSize > MAX_MESSAGE) {
            throw new ProtocolException("a message must have at most " + MAX_MESSAGE + " bytes, had " + partsSize);
        }
        parts.add(part);
        if (part[0] == 1) {
            return null;
        }
        byte[] message = new byte[partsSize];
        for (int i = 0; i < parts.size(); i++) {
            System.arraycopy(parts.get(i), 1, message, i * PART, parts.get(i).length - 1);
        }
        parts.clear();
        partsSize = 0;
        return message;
    }

    private void handle(SyncFrame frame, int bytes) throws ProtocolException {
        if (greeted) {
            owner.received(this, frame, bytes);
            return;
        }
        if (frame.type() != HELLO) {
            throw new ProtocolException("the first message must be of type " + HELLO + ", was " + frame.type());
        }
        JsonObject hello = JsonCasts.object(frame.head(), "a greeting");
        hello.integer("version", VERSION, Integer.MAX_VALUE);
        if (!hello.string("kind").equals(kind)) {
            throw new ProtocolException("its document is of kind " + hello.string("kind") + ", not " + kind);
        }
        greeted = true;
        owner.changed(this);
    }

    @Override
    public void closed() {
        if (channel != null) {
            owner.lost(this);
        }
    }
}
