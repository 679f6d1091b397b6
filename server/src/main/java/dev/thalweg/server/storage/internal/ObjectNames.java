package dev.thalweg.server.storage.internal;

import dev.thalweg.container.internal.replica.DecodingAttachmentScan;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.server.storage.LoggedMessage;
import dev.thalweg.storage.GitObject;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** Finds the ids of objects in the messages of one log, which must be passed in order and once each. */
public final class ObjectNames {
    private static final Pattern ID = Pattern.compile("(?<![0-9a-f])[0-9a-f]{40}(?![0-9a-f])");
    /* Decoding all messages would take much longer. */
    private static final List<String> SIGNS = List.of("blobId", "chunkedOp", "packedContents");

    private final DecodingAttachmentScan scan = new DecodingAttachmentScan();

    /** Returns everything in a message that may be the id of an object. */
    public List<String> all(LoggedMessage message) {
        List<String> ids = new ArrayList<>(attachments(message));
        ID.matcher(message.json()).results().forEach(id -> ids.add(id.group()));
        return ids;
    }

    /** Returns the ids of the attachments that a message adds. */
    public List<String> attachments(LoggedMessage message) {
        try {
            return SIGNS.stream().noneMatch(message.json()::contains) ? List.of()
                    : scan.addedBy(message.read()).stream().filter(GitObject::isId).toList();
        } catch (ProtocolException e) {
            return List.of();
        }
    }
}
