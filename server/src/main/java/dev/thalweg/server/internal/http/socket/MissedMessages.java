package dev.thalweg.server.internal.http.socket;

import dev.thalweg.json.ProtocolException;
import dev.thalweg.jvm.internal.SafeLog;
import dev.thalweg.server.Limit;
import dev.thalweg.server.internal.http.rest.DocumentStorage;
import dev.thalweg.server.internal.http.rest.Refusal;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.LoggedMessage;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.wire.internal.ServerFrames;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Sends stored messages to a connected client, one page at a time as its socket drains. Used on its loop only. */
/*
 * watershed's client asks once, and waits for all messages. Other clients ask again after each page. These requests are
 * ignored, because the next page has followed by itself.
 */
public final class MissedMessages {
    /* A character has up to three bytes. A page must not make its client slow, which would pause the document. */
    private static final int QUEUED_BYTES_PER_CHARACTER = 4;
    private static final int MAX_CHARACTERS = 2 * 1024 * 1024;
    private static final int RETRY_MILLIS = 2000;
    private static final int UNKNOWN = -1;

    private final SocketContext context;
    private final ClientPeer peer;
    private final DocumentKey key;
    private final List<String> scopes;
    /* The last sequence numbers of the pages that another one has followed. */
    private final Set<Integer> continued = new HashSet<>();
    /* The sequence number after which the current response begins. */
    private int start;
    private boolean sending;
    private boolean stopped;

    /** Creates the sender for a client with these scopes. */
    public MissedMessages(SocketContext context, ClientPeer peer, DocumentKey key, List<String> scopes) {
        this.context = context;
        this.peer = peer;
        this.key = key;
        this.scopes = scopes;
    }

    /** Sends the messages after a sequence number, unless they are on their way. */
    public void request(int after) {
        if (continued.contains(after) || sending && after >= start) {
            return;
        }
        start = after;
        continued.removeIf(last -> last > after);
        if (!sending) {
            sending = true;
            next(start, start, UNKNOWN);
        }
    }

    /** Sends no further page. */
    public void stop() {
        stopped = true;
    }

    /*
     * `first` is the start of the response, and `end` the last stored message at that time. Later ones reach the client as
     * broadcasts.
     */
    private void next(int first, int after, int end) {
        if (!stopped) {
            peer.whenDrained(() -> context.block(() -> read(first, after, end)));
        }
    }

    /* Runs on a thread that may block. */
    private void read(int first, int after, int knownEnd) {
        DocumentStorage stored = context.stored();
        try {
            int end = knownEnd == UNKNOWN ? stored.existing(key).headSequenceNumber() : knownEnd;
            List<LoggedMessage> page = stored.messages(key, Math.max(after, stored.limits().oldest(key, scopes)),
                    Integer.MAX_VALUE,
                    Math.clamp(context.limits().getInt(Limit.MAX_QUEUED) / QUEUED_BYTES_PER_CHARACTER, 1,
                            MAX_CHARACTERS));
            peer.loop().execute(() -> send(first, page, end));
        } catch (Refusal | ProtocolException | StoreException e) {
            SafeLog.of(MissedMessages.class).log(System.Logger.Level.ERROR, "cannot read messages of " + key, e);
            peer.loop().execute(e instanceof StoreException
                    ? () -> peer.after(RETRY_MILLIS, () -> next(first, after, knownEnd))
                    : () -> send(first, List.of(), knownEnd));
        }
    }

    private void send(int first, List<LoggedMessage> page, int end) {
        if (stopped) {
            return;
        }
        int last = end;
        if (!page.isEmpty()) {
            last = page.getLast().sequenceNumber();
            peer.send(
                    ServerFrames.spelledOperations(key.documentId(), page.stream().map(LoggedMessage::json).toList()));
        }
        if (start < first) {
            next(start, start, UNKNOWN);
        } else if (last < end) {
            continued.add(last);
            next(first, last, end);
        } else {
            sending = false;
        }
    }
}
