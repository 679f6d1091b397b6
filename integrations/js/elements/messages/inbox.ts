// The texts of thalweg-inbox. Only thalweg/inbox loads them.

export const en = {
    inbox: "Notifications",
    /** @param count such as `3` or `20+` */
    inboxBell: (count: string) => `Notifications, ${count} unread`,
    inboxUnread: "Unread",
    inboxMarkAll: "Mark all read",
    inboxEmpty: "No notifications",
    inboxHint: "Mentions and replies appear here.",
    inboxFailed: "The notifications are unavailable at present.",
    inboxNotMarked: "That could not be marked as read.",
    inboxSignedOut: "Log in again to see your notifications.",
    inboxRetry: "Try again",
    /** @param name empty if it is unknown, as in the next three texts */
    inboxMention: (name: string) => (name ? `${name} mentioned you` : "You were mentioned"),
    inboxComment: (name: string) => (name ? `${name} commented` : "New comment"),
    inboxReply: (name: string) => (name ? `${name} replied` : "New reply"),
    inboxResolved: (name: string) => (name ? `${name} resolved your thread` : "Your thread was resolved"),
    inboxSuggestion: "New suggestions",
    inboxDecision: "Your suggestions were reviewed",
};

export const de: typeof en = {
    inbox: "Benachrichtigungen",
    inboxBell: (count) => `Benachrichtigungen, ${count} ungelesen`,
    inboxUnread: "Ungelesen",
    inboxMarkAll: "Alle gelesen",
    inboxEmpty: "Keine Benachrichtigungen",
    inboxHint: "Hier erscheinen Erwähnungen und Antworten.",
    inboxFailed: "Die Benachrichtigungen sind zurzeit nicht verfügbar.",
    inboxNotMarked: "Das konnte nicht als gelesen markiert werden.",
    inboxSignedOut: "Melden Sie sich erneut an, um Ihre Benachrichtigungen zu sehen.",
    inboxRetry: "Erneut versuchen",
    inboxMention: (name) => (name ? `${name} hat Sie erwähnt` : "Sie wurden erwähnt"),
    inboxComment: (name) => (name ? `${name} hat kommentiert` : "Neuer Kommentar"),
    inboxReply: (name) => (name ? `${name} hat geantwortet` : "Neue Antwort"),
    inboxResolved: (name) =>
        name ? `${name} hat Ihren Kommentar als erledigt markiert` : "Ihr Kommentar ist erledigt",
    inboxSuggestion: "Neue Vorschläge",
    inboxDecision: "Über Ihre Vorschläge wurde entschieden",
};

export type InboxMessages = typeof en;
