package dev.thalweg.service.internal.cluster;

import dev.thalweg.json.ProtocolException;
import dev.thalweg.jvm.internal.SafeLog;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * A stream of messages to another node and one from it. Messages arrive completely and in order, or the link is lost as a
 * whole. It is lost after a gap, after five seconds of silence, or when its queue of 64 MiB is full.
 */
/*
 * Chunks are lost when a connection fails. So they carry the position of their first byte. After a gap, both nodes forget
 * everything that depends on the link, and both streams start again at position 0 in a new epoch. Only the leader, which is
 * the node with the smaller name, begins epochs. The other one adopts them, or requests a new one. If both began epochs,
 * each would respond to the other's with its own, endlessly. Empty chunks and requests are sent regularly, so both sides
 * soon agree.
 *
 * Messages are gathered until the loop has completed its current tasks, and on a busy link also for the time between two
 * chunks: each one wakes the other node. Chunks acknowledge the received bytes. Without an
 * acknowledgement, only MAX_UNACKNOWLEDGED bytes are sent, so a node that has stopped does not fill the buffers of this one.
 */
final class NodeLink {
    private static final int MAX_CHUNK = 200 * 1024;
    private static final int MAX_UNACKNOWLEDGED = 8 << 20;
    private static final int MAX_WAITING = 64 << 20;
    private static final int HEADER = 1 + 3 * Long.BYTES;
    private static final byte DATA = 1;
    private static final byte REQUEST = 2;
    private static final long NONE = 0;
    private static final int MAX_SILENT_BEATS = 10;
    /** The minimum time between two chunks of messages, in milliseconds. */
    static final int INTERVAL_MILLIS = 1;
    private static final long INTERVAL = TimeUnit.MILLISECONDS.toNanos(INTERVAL_MILLIS);

    private final boolean leader;
    private final Executor loop;
    private final Executor later;
    private final Consumer<byte[]> sender;
    private final Runnable reopen;
    private final Consumer<NodeMessage> receiver;
    private final Runnable lost;
    private final long incarnation;

    /* Guarded by this, like the fields below. */
    private final MessageWriter waiting = new MessageWriter();
    private long epoch;
    private long sent;
    private long acknowledged;
    private boolean scheduled;
    private long flushed = System.nanoTime() - INTERVAL;

    /* Used on the loop only. */
    private final MessageWriter partial = new MessageWriter();
    private long received;
    private long reported;
    /* The highest epoch that the leader has begun. */
    private long known;
    /* The process for which this leader has begun an epoch. */
    private long requester;
    private int silentBeats;

    /**
     * @param leader whether this node begins epochs, and not the other one
     * @param incarnation must be higher than that of earlier links between these nodes, except after a change of the clock
     * @param later runs tasks on the loop after {@link #INTERVAL_MILLIS}
     * @param sender sends bytes to the other node, or loses them
     * @param reopen closes the connection to the other node, which may be broken; the next bytes open a new one. Called on
     *               the loop
     * @param receiver called on the loop
     * @param lost called on the loop
     */
    NodeLink(boolean leader, long incarnation, Executor loop, Executor later, Consumer<byte[]> sender,
            Runnable reopen, Consumer<NodeMessage> receiver, Runnable lost) {
        this.leader = leader;
        this.incarnation = incarnation;
        this.loop = loop;
        this.later = later;
        this.sender = sender;
        this.reopen = reopen;
        this.receiver = receiver;
        this.lost = lost;
        epoch = leader ? incarnation : NONE;
    }

    /** Sends a message. It can be called on any thread. */
    void send(NodeMessage message) {
        synchronized (this) {
            int start = waiting.size();
            if (start <= MAX_WAITING) {
                waiting.number(0);
                message.write(waiting);
                waiting.replace(start, waiting.size() - start - Integer.BYTES);
                scheduleFlush();
                return;
            }
        }
        loop.execute(this::lose);
    }

    private synchronized void flush() {
        scheduled = false;
        flushed = System.nanoTime();
        if (epoch == NONE) {
            return;
        }
        int start = 0;
        MessageReader all = waiting.reader();
        while (all.remaining() > 0 && sent - acknowledged < MAX_UNACKNOWLEDGED) {
            int length = Math.min(MAX_CHUNK, all.remaining());
            sendChunk(all, length);
            start += length;
        }
        waiting.removeFirst(start);
    }

    private void sendChunk(MessageReader source, int length) {
        MessageWriter chunk = new MessageWriter(HEADER + length).number(DATA).number(epoch).number(sent)
                .number(received);
        source.transfer(chunk, length);
        reported = received;
        sent += length;
        sender.accept(chunk.toBytes());
    }

    /** Called regularly on the loop, so that the other node notices a failure. */
    void beat() {
        if (silentBeats++ >= MAX_SILENT_BEATS) {
            lose();
        } else {
            sendState();
        }
    }

    /* Sends an empty chunk, or requests an epoch. */
    private synchronized void sendState() {
        if (epoch == NONE) {
            sender.accept(new MessageWriter(HEADER).number(REQUEST).number(known).number(incarnation).toBytes());
        } else {
            sendChunk(waiting.reader(), 0);
        }
    }

    /** Handles bytes from the other node, on the loop. */
    void received(byte[] bytes) {
        silentBeats = 0;
        MessageReader in = new MessageReader(bytes);
        byte kind = in.number8();
        long theirEpoch = in.number64();
        if (kind == REQUEST) {
            requested(theirEpoch, in.number64());
        } else if (theirEpoch == epoch() || adopt(theirEpoch)) {
            received(in);
        }
    }

    private void received(MessageReader in) {
        if (in.number64() != received) {
            lose();
            return;
        }
        acknowledge(in.number64());
        received += in.remaining();
        try {
            read(in);
        } catch (ProtocolException | RuntimeException e) {
            SafeLog.of(NodeLink.class).log(System.Logger.Level.ERROR,
                    "A message of another node cannot be handled", e);
            lose();
        }
        if (received - reported > MAX_UNACKNOWLEDGED / 4) {
            sendState();
        }
    }

    private void read(MessageReader chunk) throws ProtocolException {
        long started = epoch();
        MessageReader in = chunk;
        if (partial.size() > 0) {
            chunk.transfer(partial, chunk.remaining());
            in = partial.reader();
        }
        int before = in.remaining();
        while (in.remaining() >= Integer.BYTES && in.remaining() - Integer.BYTES >= in.peek()) {
            in.number32();
            receiver.accept(NodeMessage.read(in));
            if (epoch() != started) {
                // The link was lost meanwhile.
                return;
            }
        }
        if (in == chunk) {
            in.transfer(partial, in.remaining());
        } else {
            partial.removeFirst(before - in.remaining());
        }
    }

    private synchronized void acknowledge(long position) {
        acknowledged = position;
        scheduleFlush();
    }

    private synchronized void scheduleFlush() {
        if (waiting.size() > 0 && !scheduled) {
            scheduled = true;
            (System.nanoTime() - flushed < INTERVAL ? later : loop).execute(this::flush);
        }
    }

    private synchronized long epoch() {
        return epoch;
    }

    /* Returns false if the chunk belongs to an earlier epoch. */
    private boolean adopt(long theirs) {
        if (leader) {
            if (theirs > epoch()) {
                // The clock was changed before this process started.
                beginAfter(theirs);
            }
            return false;
        }
        if (theirs <= known) {
            return false;
        }
        known = theirs;
        boolean open = epoch() != NONE;
        if (open) {
            clear();
            reopen.run();
        }
        synchronized (this) {
            epoch = theirs;
            scheduleFlush();
        }
        if (open) {
            lost.run();
        }
        return true;
    }

    /* The other node needs a new epoch, unless it has not received the last one yet. */
    private void requested(long latest, long process) {
        if (process == requester && latest < epoch()) {
            reopen.run();
            sendState();
        } else {
            requester = process;
            beginAfter(latest);
        }
    }

    private void beginAfter(long latest) {
        synchronized (this) {
            epoch = Math.max(epoch, latest);
        }
        lose();
    }

    /** Starts again after a failure, on the loop. Messages that were not received are lost. */
    void lose() {
        clear();
        synchronized (this) {
            epoch = leader ? epoch + 1 : NONE;
        }
        silentBeats = 0;
        reopen.run();
        sendState();
        lost.run();
    }

    private void clear() {
        received = 0;
        reported = 0;
        partial.removeFirst(partial.size());
        synchronized (this) {
            sent = 0;
            acknowledged = 0;
            waiting.removeFirst(waiting.size());
        }
    }
}
