package dev.thalweg.protocol.internal;

import org.jspecify.annotations.Nullable;

/**
 * The sentences with which the service and the client explain why an edit or a request has failed. A rejection also has
 * a key. Other clients show the sentences, earlier pages recognize them, and stores keep them, so their wording must
 * not change. Each method has an example in the test resource {@code reasons.json}, which the elements must translate.
 */
public final class Reasons {
    /* docs/quotas.md promises these words to other clients. */
    private static final String BYTES_QUOTA = " bytes; its quota is ";
    private static final String DOCUMENTS_QUOTA = " documents; its quota is ";

    private Reasons() {}

    // Conflicts

    /** For work in content that was deleted concurrently. */
    public static String placeDeleted() {
        return "Another user has deleted the place of this edit";
    }

    /** For an undo that may have doubled content. */
    public static String broughtBackTwice() {
        return "Another user may have brought back the same content as this undo";
    }

    /** For an edit that was concurrent with a restore. */
    public static String replacedByRestore() {
        return "A restore has replaced the text around this edit";
    }

    /** For a decision that came too late. */
    public static Reason suggestionDecided() {
        return Reason.of("The suggestion was decided or changed in the meantime", "reasonDecided");
    }

    // Permissions

    /** For a token of another user than the one whose store or unsent work a client has. */
    public static String otherUser() {
        return "Another user has logged in";
    }

    /** For an edit or a request during a lock. */
    public static String documentLocked() {
        return "The document is locked";
    }

    /** For an edit of a part that a lock covers. */
    public static Reason partLocked(String part) {
        return Reason.of("The part '" + part + "' is locked", "reasonLocked");
    }

    /** For a restore by a reader. */
    public static String documentForbidden() {
        return "You may not edit the document";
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
    public static String accessRevoked() {
        return "Access was revoked";
    }

    /** For a user of a suspended tenant. */
    public static String suspended() {
        return "Your organization is suspended";
    }

    // Comments

    /** For a change of another user's comment. */
    public static String commentOfOthers() {
        return "You may not edit or delete the comments of others";
    }

    /** For the removal of an anchor that others use. */
    public static String threadOfOthers() {
        return "You may not delete a thread that has comments of others";
    }

    /** For the move of an anchor that others use. */
    public static String anchorOfOthers() {
        return "You may not move the comments of others to other words";
    }

    /** For a comment under another name than that of the token. */
    public static String otherAuthor(String id, String name) {
        return "You may only comment with the id '" + id + "' and the name '" + name + "' of your token";
    }

    /** For such a comment in the initial content. */
    public static String otherAuthorInNewDocument(String id, String name) {
        return "A new document can only have comments with the id '" + id + "' and the name '" + name
                + "' of your token";
    }

    /** For another value among the comments. */
    public static String malformedComments() {
        return "The comments can only have comments and resolutions";
    }

    /** For a reply that does not fit its thread. */
    public static String otherQuotation() {
        return "A reply must have the quotation of its thread";
    }

    /** For a body above its limit. */
    public static String commentTooLong(int length, int limit) {
        return "a comment has " + length + " characters, the limit is " + limit;
    }

    /** For mentions above their limit. */
    public static String tooManyMentions(int count, int limit) {
        return "a comment mentions " + count + " users, the limit is " + limit;
    }

    /** For the omissions of a restore. */
    public static String commentsNotRestored(String part) {
        return part + ": comments, which stay as they are";
    }

    // Limits

    /** For an edit that exceeds the memory of a document. */
    public static Reason documentTooLarge(long bytes, boolean withDeleted, long limit) {
        return Reason.of("The document would be too large: it would need about " + bytes + " bytes of memory"
                + (withDeleted ? " with recently deleted content" : "") + ", the limit is " + limit,
                "reasonDocumentFull");
    }

    /** For a batch above its limit. */
    public static Reason batchTooLarge(long characters, long limit) {
        return Reason.of("The batch has more than " + characters + " characters, the limit is " + limit,
                "reasonTooLarge");
    }

    /** For a write of so many bytes that exceeds the quota of a tenant. */
    public static String storageFull(String tenant, long used, long quota, long size) {
        return "The tenant '" + tenant + "' has stored " + grouped(used) + BYTES_QUOTA + grouped(quota)
                + (size > 1 ? ", so " + grouped(size) + " more do not fit" : "")
                + ". Deleting documents frees space; deleted content counts while the history holds it";
    }

    /** Returns whether a message with the status 429 contains a result of {@link #storageFull}. */
    public static boolean isStorageFull(String message) {
        return message.contains(BYTES_QUOTA);
    }

    /** For a new document that exceeds the quota of a tenant. */
    public static String documentsFull(String tenant, long used, long quota) {
        return "The tenant '" + tenant + "' has stored " + grouped(used) + DOCUMENTS_QUOTA + grouped(quota);
    }

    /** Returns whether a message with the status 429 contains a result of {@link #documentsFull}. */
    public static boolean isDocumentsFull(String message) {
        return message.contains(DOCUMENTS_QUOTA);
    }

    /** For a WebSocket above the limit. */
    public static String tooManyConnections(long limit) {
        return "Too many connections: the limit is " + limit;
    }

    // Deferrals

    /** For a check that has thrown an exception. */
    public static String checkFailed() {
        return "The edit could not be checked";
    }

    /** For a check that has taken too long. */
    public static String checkTimedOut(long millis) {
        return "The edit could not be checked within " + millis + " ms";
    }

    /** For an edit that the rules of an earlier release would reject. */
    public static String laterRelease(int ofClient, int ofServer) {
        return "The edit was made with release " + ofClient
                + " of the application, and waits until the server, which has release " + ofServer + ", is updated";
    }

    /** For a document whose state could not be loaded. */
    public static String documentUnavailable() {
        return "The document cannot be read at the moment";
    }

    /** For a migration that has to begin again. */
    public static String editedDuringMigration() {
        return "The document was edited during its migration";
    }

    /** For a user with too many checks that have timed out. */
    public static String earlierEditsUnchecked() {
        return "Earlier edits of this user are still being checked";
    }

    /** For a document whose refused edits have used up their time. */
    public static String tooManyRefusals(long millis) {
        return "Refused edits of this document have taken more than the limit of " + millis + " ms per minute";
    }

    /** For an incomplete batch that does not fit into memory. */
    public static String tooManyLargeEdits() {
        return "Too many large edits are being received";
    }

    /** For a batch that stays incomplete. */
    public static String batchOverdue(long millis) {
        return "The rest of a batch did not arrive within " + millis + " ms";
    }

    /** For a batch that only has to be rebased. */
    public static String outdated() {
        return "Another client has removed or brought back content meanwhile";
    }

    /** For an attachment that has to be uploaded again. A client that does not rebase gets a rejection. */
    public static String missingBytes() {
        return "The service lacks the bytes of the attachment";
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
    public static String unreadableValue(String field, @Nullable String documentId, String json, String detail) {
        return field + (documentId == null ? "" : " of the document " + documentId) + " is " + json
                + ", which the type cannot read: " + detail;
    }

    /** For a part that is another data structure than declared. */
    public static Reason otherPartType(String part, String expected, String actual) {
        return Reason.of("the part " + part + " must be of type " + expected + ", was " + actual, "reasonInvalid");
    }

    // Edits that cannot be checked

    /** For an unknown or quarantined data structure. */
    public static String unreadableStructure(String path, String type, @Nullable String detail) {
        return path + " of type " + type + " cannot be read here" + (detail == null ? "" : ": " + detail);
    }

    /** For a stored message that cannot be applied. */
    public static String unreadableMessage() {
        return "a part of the message cannot be read here";
    }

    /** For a batch that cannot be applied. */
    public static String uncheckable(String detail) {
        return "the edit cannot be checked: " + detail;
    }

    /** For an alias with another purpose than a new part. */
    public static String invalidAlias(String alias) {
        return "the alias " + alias + " does not add a part";
    }

    /** For a handle without a target. */
    public static String unresolvedHandle(String path) {
        return "the handle " + path + " refers to nothing that can be read here";
    }

    /** For a data structure that is nested too deeply. */
    public static String pathTooLong(String id, int limit) {
        return "the handles that lead to " + id + " form paths of more than " + limit + " steps";
    }

    /** For an edit of the root directory. */
    public static String changesParts() {
        return "the edit changes the list of the document's parts";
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
