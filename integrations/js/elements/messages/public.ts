import type { AllMessages } from "./index.js";

/* The texts that the type has had from the start. All later ones are optional, so that a complete translation still compiles. */
type RequiredKey =
    | "comments" | "suggestions" | "openThreads" | "resolvedThreads" | "noThreads" | "noSuggestions" | "noResolvedThreads" | "threadsHint"
    | "threadsUnavailable" | "addComment" | "selectWords" | "commentOn" | "wholeDocument" | "thisRow" | "rowLabel" | "newComment" | "commentPlaceholder"
    | "sendComment" | "reply" | "replyAndReopen" | "startNewThread" | "moreReplies" | "editComment" | "commentEdited" | "deleteComment"
    | "deleteCommentQuestion" | "confirmDeleteComment" | "resolveThread" | "reopenThread" | "threadBy" | "resolvedBy" | "threadOrphaned" | "threadDeleted"
    | "commentSubjectGone" | "commentNotAllowed" | "commentNotSaved" | "commentTooLong" | "threadActionFailed" | "mentionList" | "mentionNotFound"
    | "mentionFailed" | "suggestChanges" | "suggestTextChanges" | "suggestionBy" | "suggestionDecided" | "acceptSuggestion" | "declineSuggestion"
    | "acceptAllSuggestions" | "declineAllSuggestions" | "suggestedInsertion" | "suggestedDeletion" | "suggestedReplacement" | "suggestedFormat"
    | "suggestedFormatRemoval" | "suggestedFormatChange" | "suggestedNames" | "statusConnecting" | "statusSaved" | "statusSaving" | "statusUploading"
    | "statusUnsaved" | "statusIncomplete" | "statusOffline" | "statusOfflineStored" | "statusOfflineUnsaved" | "statusReadOnly" | "statusCommentsOnly"
    | "statusSuggestionsOnly" | "statusLocked" | "statusClosed" | "notices" | "noticeNotSaved" | "noticeNotUploaded" | "noticeWaiting"
    | "noticeFilesWaiting" | "noticeDiscardFiles" | "noticeCheck" | "noticeClosed" | "noticeWork" | "noticeKept" | "noticeRetrying" | "noticeBlocked"
    | "noticeDetails" | "noticeCopy" | "noticeCopied" | "noticeDismiss" | "noticeDiscard" | "noticeDiscardQuestion" | "noticeReload" | "reasonFailed"
    | "reasonInvalid" | "reasonForbidden" | "reasonLocked" | "reasonSuggestOnly" | "reasonDecided" | "reasonTooLarge" | "reasonDocumentFull"
    | "reasonStorageFull" | "reasonDocumentsFull" | "reasonConnectionsFull" | "reasonSuspended" | "reasonBusy" | "reasonDiscarded" | "reasonPlaceDeleted"
    | "reasonConflict" | "reasonFieldChanged" | "reasonOutdated" | "reasonReload" | "reasonSignedOut" | "reasonNoAccess" | "reasonOffline" | "people"
    | "peopleSelf" | "peopleMore" | "historyEmpty" | "historyNoVersions" | "historyFailed" | "historyChangesFailed" | "historyRetry" | "historyEarlier"
    | "historyEarliest" | "historyCurrent" | "historyOnlyNamed" | "historyName" | "historySave" | "historySaved" | "historyText" | "historyMore"
    | "historyRestore" | "historyRestoreStep" | "historyQuestion" | "historyStepQuestion" | "historyConfirm" | "historyRestored" | "historyCommentsStay"
    | "historyOmitted" | "historyGone" | "historyUncertain" | "valueQuoted" | "valueYes" | "valueNo" | "valueImage" | "valueField" | "valueCell"
    | "changeCreated" | "changeRestored" | "changeSet" | "changeReplaced" | "changeCleared" | "changeEdited" | "changeAdded" | "changeRemoved"
    | "changeMoved" | "changeReordered" | "changeTyped" | "changeRetyped" | "changeFormatted" | "changeSuggested" | "changeAccepted" | "changeDeclined"
    | "changeCommented" | "changeCommentEdited" | "changeCommentDeleted" | "changeResolved" | "changeReopened" | "formRequired" | "formInvalid"
    | "formInteger" | "formUngrouped" | "formNumber" | "formAmbiguous" | "formDate" | "formBlocked" | "formFailed" | "formUnfinished" | "formIncomplete"
    | "formReturned" | "formDismiss" | "loading" | "cancel" | "save" | "unknownUser";

/** All texts of the elements. Later releases add texts, so give a translation the type `Partial<Messages>`. */
export type Messages = Pick<AllMessages, RequiredKey> & Partial<Omit<AllMessages, RequiredKey>>;
