package dev.thalweg.protocol.internal;

import dev.thalweg.platform.internal.Reason;
import org.jspecify.annotations.Nullable;

/**
 * The reasons with which the service and the client explain why an edit or a request has failed. Other clients show the
 * sentences, so their wording must not change. Each method has an example in the test
 * resource {@code reasons.json}, for whose key the elements must have a text.
 */
public final class Reasons {
    private Reasons() {}

    // Sentences for developers, of which users need only the kind

    /** For an edit or a request that cannot succeed. */
    public static Reason failed(String sentence) {
        return Reason.of(sentence, "reasonFailed");
    }

    /** For one that can succeed later. */
    public static Reason busy(String sentence) {
        return Reason.of(sentence, "reasonBusy");
    }

    /** For one that exceeds a limit. */
    public static Reason tooLarge(String sentence) {
        return Reason.of(sentence, "reasonTooLarge");
    }

    // Conflicts

    /** For work in content that was deleted concurrently. */
    public static Reason placeDeleted() {
        return Reason.of("Another user has deleted the place of this edit", "reasonPlaceDeleted");
    }

    /** For an undo that may have doubled content. */
    public static Reason broughtBackTwice() {
        return Reason.of("Another user may have brought back the same content as this undo", "reasonConflict");
    }

    /** For an edit that was concurrent with a restore. */
    public static Reason replacedByRestore() {
        return Reason.of("A restore has replaced the text around this edit", "reasonConflict");
    }

    /** For a decision that came too late. */
    public static Reason suggestionDecided() {
        return Reason.of("The suggestion was decided or changed in the meantime", "reasonDecided");
    }

    // Permissions

    /** For a token of another user than the one whose store or unsent work a client has. */
    public static Reason otherUser() {
        return Reason.of("Another user has logged in", "reasonOtherUser");
    }

    /** For an edit or a request during a lock. */
    public static Reason documentLocked() {
        return Reason.of("The document is locked", "reasonLocked");
    }

    /** For an edit of a part that a lock covers. */
    public static Reason partLocked(String part) {
        return Reason.of("The part '" + part + "' is locked", "reasonLocked");
    }

    /** For a restore by a reader. */
    public static Reason documentForbidden() {
        return Reason.of("You may not edit the document", "reasonForbidden");
    }

    /** For an edit of a part that the token lacks. */
    public static Reason partForbidden(String part) {
        return Reason.of("You may not edit the part '" + part + "'", "reasonForbidden");
    }

    /** For an action that needs the permission for the whole document. */
    public static Reason limitedToken(String action) {
        return Reason.of("A token that is limited to parts cannot " + action, "reasonForbidden");
    }

    /** For a direct edit by a user who may only suggest. */
    public static Reason suggestionRequired(String part, String detail) {
        return Reason.of("You may only suggest changes to the part '" + part + "': " + detail, "reasonSuggestOnly");
    }

    /** For a new data structure of a user who may only suggest. */
    public static Reason suggesterCannotCreate() {
        return Reason.of("A token that may only suggest cannot create data structures", "reasonSuggestOnly");
    }

    /** For a revoked token. */
    public static Reason accessRevoked() {
        return Reason.of("Access was revoked", "reasonNoAccess");
    }

    /** For a user of a suspended tenant. */
    public static Reason suspended() {
        return Reason.of("Your organization is suspended", "reasonSuspended");
    }

    // Comments

    /** For a change of another user's comment. */
    public static Reason commentOfOthers() {
        return Reason.of("You may not edit or delete the comments of others", "reasonForbidden");
    }

    /** For the removal of an anchor that others use. */
    public static Reason threadOfOthers() {
        return Reason.of("You may not delete a thread that has comments of others", "reasonForbidden");
    }

    /** For the move of an anchor that others use. */
    public static Reason anchorOfOthers() {
        return Reason.of("You may not move the comments of others to other words", "reasonForbidden");
    }

    /** For a comment under another name than that of the token. */
    public static Reason otherAuthor(String id, String name) {
        return Reason.of("You may only comment with the id '" + id + "' and the name '" + name + "' of your token",
                "reasonForbidden");
    }

    /** For such a comment in the initial content. */
    public static Reason otherAuthorInNewDocument(String id, String name) {
        return Reason.of("A new document can only have comments with the id '" + id + "' and the name '" + name
                + "' of your token", "reasonForbidden");
    }

    /** For another value among the comments. */
    public static Reason malformedComments() {
        return failed("The comments can only have comments and resolutions");
    }

    /** For a reply that does not fit its thread. */
    public static Reason otherQuotation() {
        return failed("A reply must have the quotation of its thread");
    }

    /** For a body above its limit. */
    public static Reason commentTooLong(int length, int limit) {
        return tooLarge("a comment has " + length + " characters, the limit is " + limit);
    }

    /** For mentions above their limit. */
    public static Reason tooManyMentions(int count, int limit) {
        return tooLarge("a comment mentions " + count + " users, the limit is " + limit);
    }

    /** For the omissions of a restore. */
    public static Reason commentsNotRestored(String part) {
        return Reason.of(part + ": comments, which stay as they are", "historyCommentsStay", part);
    }

    // Limits. docs/quotas.md promises the words about quotas to other clients.

    /** For an edit that exceeds the memory of a document. */
    public static Reason documentTooLarge(long bytes, boolean withDeleted, long limit) {
        return Reason.of("The document would be too large: it would need about " + bytes + " bytes of memory"
                + (withDeleted ? " with recently deleted content" : "") + ", the limit is " + limit,
                "reasonDocumentFull");
    }

    /** For a batch above its limit. */
    public static Reason batchTooLarge(long characters, long limit) {
        return tooLarge("The batch has more than " + characters + " characters, the limit is " + limit);
    }

    /** For a write of so many bytes that exceeds the quota of a tenant. */
    public static Reason storageFull(String tenant, long used, long quota, long size) {
        return Reason.of(
                "The tenant '" + tenant + "' has stored " + grouped(used) + " bytes; its quota is " + grouped(quota)
                        + (size > 1 ? ", so " + grouped(size) + " more do not fit" : "")
                        + ". Deleting documents frees space; deleted content counts while the history holds it",
                Reason.STORAGE_FULL);
    }

    /** For a new document that exceeds the quota of a tenant. */
    public static Reason documentsFull(String tenant, long used, long quota) {
        return Reason.of(
                "The tenant '" + tenant + "' has stored " + grouped(used) + " documents; its quota is "
                        + grouped(quota),
                Reason.DOCUMENTS_FULL);
    }

    /** For a WebSocket above the limit. */
    public static Reason tooManyConnections(long limit) {
        return Reason.of("Too many connections: the limit is " + limit, Reason.CONNECTIONS_FULL);
    }

    // Deferrals

    /** For a check that has thrown an exception. */
    public static Reason checkFailed() {
        return busy("The edit could not be checked");
    }

    /** For a check that has taken too long. */
    public static Reason checkTimedOut(long millis) {
        return busy("The edit could not be checked within " + millis + " ms");
    }

    /** For an edit that the rules of an earlier release would reject. */
    public static Reason laterRelease(int ofClient, int ofServer) {
        return Reason.of("The edit was made with release " + ofClient
                + " of the application, and waits until the server, which has release " + ofServer + ", is updated",
                "reasonEarlierRelease");
    }

    /** For a document whose state could not be loaded. */
    public static Reason documentUnavailable() {
        return busy("The document cannot be read at the moment");
    }

    /** For a migration that has to begin again. */
    public static Reason editedDuringMigration() {
        return busy("The document was edited during its migration");
    }

    /** For a user with too many checks that have timed out. */
    public static Reason earlierEditsUnchecked() {
        return busy("Earlier edits of this user are still being checked");
    }

    /** For a document whose refused edits have used up their time. */
    public static Reason tooManyRefusals(long millis) {
        return busy("Refused edits of this document have taken more than the limit of " + millis + " ms per minute");
    }

    /** For an incomplete batch that does not fit into memory. */
    public static Reason tooManyLargeEdits() {
        return busy("Too many large edits are being received");
    }

    /** For a batch that stays incomplete. */
    public static Reason batchOverdue(long millis) {
        return busy("The rest of a batch did not arrive within " + millis + " ms");
    }

    /** For a batch that only has to be rebased. */
    public static Reason outdated() {
        return Reason.of("Another client has removed or brought back content meanwhile", Reason.CONCURRENT);
    }

    /** For an attachment that has to be uploaded again. A client that does not rebase gets a rejection. */
    public static Reason missingBytes() {
        return Reason.of("The service lacks the bytes of the attachment", Reason.MISSING_BYTES);
    }

    // Types

    /** For a required field without a value. */
    public static Reason missingValue(String field) {
        return Reason.of(field + " must have a value", "reasonInvalid");
    }

    /** For a new value that the type cannot read. */
    public static Reason invalidValue(String field, String json, @Nullable String detail) {
        return Reason.of(field + " cannot be " + json + (detail == null ? "" : " (" + detail + ")"), "reasonInvalid");
    }

    /** For a stored value that the type cannot read. */
    public static Reason unreadableValue(String field, @Nullable String documentId, String json, String detail) {
        return failed(field + (documentId == null ? "" : " of the document " + documentId) + " is " + json
                + ", which the type cannot read: " + detail);
    }

    /** For a part that is another data structure than declared. */
    public static Reason otherPartType(String part, String expected, String actual) {
        return Reason.of("the part " + part + " must be of type " + expected + ", was " + actual, "reasonInvalid");
    }

    // Edits that cannot be checked

    /** For an unknown or quarantined data structure. */
    public static Reason unreadableStructure(String path, String type, @Nullable String detail) {
        return failed(path + " of type " + type + " cannot be read here" + (detail == null ? "" : ": " + detail));
    }

    /** For a stored message that cannot be applied. */
    public static Reason unreadableMessage() {
        return failed("a part of the message cannot be read here");
    }

    /** For a batch that cannot be applied. */
    public static Reason uncheckable(String detail) {
        return failed("the edit cannot be checked: " + detail);
    }

    /** For an alias with another purpose than a new part. */
    public static Reason invalidAlias(String alias) {
        return failed("the alias " + alias + " does not add a part");
    }

    /** For a handle without a target. */
    public static Reason unresolvedHandle(String path) {
        return failed("the handle " + path + " refers to nothing that can be read here");
    }

    /** For a data structure that is nested too deeply. */
    public static Reason pathTooLong(String id, int limit) {
        return failed("the handles that lead to " + id + " form paths of more than " + limit + " steps");
    }

    /** For an edit of the root directory. */
    public static Reason changesParts() {
        return failed("the edit changes the list of the document's parts");
    }

    // Sentences around other reasons

    /** For a stored upload that has failed. */
    public static String uploadRefused(String reason) {
        return "the service refused it: " + reason;
    }

    /** For a caller that waits for a rejected edit. */
    public static String editRejected(String reason) {
        return "the edit was rejected: " + reason;
    }

    private static String grouped(long number) {
        return number < 1000 ? Long.toString(number)
                : grouped(number / 1000) + "," + Long.toString(1000 + number % 1000).substring(1);
    }
}
