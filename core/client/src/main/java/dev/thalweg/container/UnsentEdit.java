package dev.thalweg.container;

import dev.thalweg.dds.Handle;
import dev.thalweg.json.JsonNull;
import dev.thalweg.json.JsonValue;

/**
 * An edit that was not added to the document.
 *
 * @param path      the path of the channel or data store, as in handles; {@code /} for acknowledged edits that the
 *                  service has lost, which cannot be listed
 * @param operation the encoded operation of the DDS, {@code null} in JSON for the creation of a channel, data store or blob;
 *                  for a blob that was added offline, an object whose {@code bytes} are its content in Base64
 * @param reason    a description for people
 */
public record UnsentEdit(String path, JsonValue operation, String reason) {
    static UnsentEdit of(PendingOp edit, String reason) {
        return switch (edit) {
            case PendingOp.Edit change -> new UnsentEdit(change.owner().path(), change.operation().toJson(), reason);
            case PendingOp.Attach attach -> new UnsentEdit(attach.channel().path(), JsonNull.NULL, reason);
            case PendingOp.AttachStore attach -> new UnsentEdit("/" + attach.store().id(), JsonNull.NULL, reason);
            case PendingOp.Alias alias -> new UnsentEdit("/" + alias.storeId(), JsonNull.NULL, reason);
            case PendingOp.Allocate ignored -> new UnsentEdit("/", JsonNull.NULL, reason);
            case PendingOp.AttachBlob blob ->
                    new UnsentEdit(Handle.blob(blob.localId()).path(), JsonNull.NULL, reason);
            case PendingOp.Stored stored -> stored.operation().unsent(reason);
            case PendingOp.Repeated repeated -> of(repeated.edit(), reason);
        };
    }
}
