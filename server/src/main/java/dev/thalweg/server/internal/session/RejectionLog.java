package dev.thalweg.server.internal.session;

import dev.thalweg.jvm.internal.SafeLog;
import dev.thalweg.rules.EditRule;
import dev.thalweg.server.storage.DocumentKey;
import org.jspecify.annotations.Nullable;

/** Logs rejections at the debug level. It leaves out their reasons and fields, which can quote the document. */
public final class RejectionLog {
    private static final System.Logger LOG = SafeLog.of(EditRule.class);

    private RejectionLog() {}

    /** Logs that a batch was rejected, for whatever cause. */
    public static void edit(DocumentKey document, String user, @Nullable String code) {
        LOG.log(System.Logger.Level.DEBUG, () -> "Rejected an edit of " + subject(document, user)
                + (code == null ? "" : " with the code " + SafeLog.value(code)));
    }

    /** Logs that the content of a new document was rejected. */
    static void creation(DocumentKey document, String user) {
        LOG.log(System.Logger.Level.DEBUG, () -> "Rejected the creation of " + subject(document, user));
    }

    /** Logs which rule is the cause of the rejection that follows. */
    public static void rule(String name, DocumentKey document, String user) {
        LOG.log(System.Logger.Level.DEBUG,
                () -> "The rule " + name + " objects to an edit of " + subject(document, user));
    }

    private static String subject(DocumentKey document, String user) {
        return document + " by the user " + SafeLog.value(user);
    }
}
