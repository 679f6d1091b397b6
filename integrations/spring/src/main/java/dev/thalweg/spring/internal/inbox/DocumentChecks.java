package dev.thalweg.spring.internal.inbox;

import dev.thalweg.jvm.internal.SafeLog;
import dev.thalweg.spring.Inbox;
import dev.thalweg.spring.internal.DocumentTokens;
import dev.thalweg.spring.internal.DocumentTokens.Refusal;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import org.springframework.security.core.Authentication;

/** Asks the application about the documents of one user's rows, once for each. It serves one request or reminder. */
final class DocumentChecks {
    private static final int MAX_SOURCES = 100;

    /** What is known about a document. */
    sealed interface Result {}

    /** The user may read it on this page. */
    record Visible(Inbox.Page page) implements Result {}

    /** Why the user sees nothing of it. */
    enum Hidden implements Result {
        REFUSED,
        WITHOUT_PAGE,
        /** The authorizer or the page function has thrown. It may succeed later. */
        FAILED,
        NOT_ASKED
    }

    /** What the checks of all users need. */
    record Application(DocumentTokens tokens, BiFunction<String, String, Optional<Inbox.Page>> pages,
            FailureLog failures) {}

    private final Application application;
    private final InboxPermits.Caller caller;
    private final Authentication login;
    private final String tenantId;
    private final Map<Source, Result> results = new HashMap<>();
    private final Map<String, Optional<Inbox.Page>> pages = new HashMap<>();

    DocumentChecks(Application application, InboxPermits.Caller caller, Authentication login, String tenantId) {
        this.application = application;
        this.caller = caller;
        this.login = login;
        this.tenantId = tenantId;
    }

    /** @throws Refusal if the user can open no document at present */
    Result check(Source source) throws Refusal {
        if (!results.containsKey(source) && results.size() < MAX_SOURCES) {
            Result result = caller.call(() -> ask(source));
            results.put(source, result);
            if (result == Hidden.FAILED) {
                caller.failed();
            }
        }
        return known(source);
    }

    /** Returns the result of an earlier check. */
    Result known(Source source) {
        return results.getOrDefault(source, Hidden.NOT_ASKED);
    }

    /* A user with a token for a document could read all this there. */
    private Result ask(Source source) throws Refusal {
        try {
            var _ = application.tokens().decide(login, tenantId, source.storedId());
            return pages.computeIfAbsent(source.documentId(), id -> application.pages().apply(tenantId, id))
                    .<Result>map(Visible::new).orElse(Hidden.WITHOUT_PAGE);
        } catch (Refusal refusal) {
            if (refusal.failure().code() != 403) {
                throw refusal;
            }
            return Hidden.REFUSED;
        } catch (Exception e) {
            // Kotlin can also throw checked ones.
            application.failures().log("The inbox leaves out the document " + SafeLog.value(source.storedId())
                    + ", because the DocumentAuthorizer or the function for pages has thrown", e);
            return Hidden.FAILED;
        }
    }
}
