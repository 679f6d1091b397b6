package dev.thalweg.spring.internal.inbox;

import dev.thalweg.jvm.internal.SafeLog;
import dev.thalweg.spring.Inbox;
import dev.thalweg.spring.internal.DocumentTokens;
import dev.thalweg.spring.internal.DocumentTokens.Refusal;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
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
    record Application(DocumentTokens tokens, InboxDefinition inbox, FailureLog failures) {}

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

    /** Returns the page of the first of some nodes that has one. A reader of an internal document may read them too. */
    Optional<Inbox.Page> page(String documentId, List<Inbox.Node> nodes) {
        Inbox.NodePages nodePages = application.inbox().nodes();
        if (nodePages == null || nodes.isEmpty()) {
            return Optional.empty();
        }
        return attempt("The inbox names the document " + SafeLog.value(documentId) + " in place of a node",
                () -> nodes.stream().map(node -> nodePages.find(tenantId, documentId, node)).filter(Optional::isPresent)
                        .findFirst().orElse(Optional.empty()))
                .flatMap(Function.identity());
    }

    /** Returns whether this instance of the application can show notices. */
    boolean hasNotices() {
        return application.inbox().notices() != null;
    }

    /** Returns the answer of the application about a notice in a visible document, or nothing if it has thrown. */
    Optional<Optional<String>> words(Inbox.Notice notice) {
        return attempt("The inbox leaves out the notice " + SafeLog.value(notice.key()),
                () -> Objects.requireNonNull(application.inbox().notices()).apply(notice));
    }

    private <T> Optional<T> attempt(String consequence, Supplier<T> function) {
        Optional<T> result = caller.call(() -> {
            try {
                return Optional.of(function.get());
            } catch (Exception e) {
                application.failures().log(consequence + ", because the application's function has thrown", e);
                return Optional.empty();
            }
        });
        if (result.isEmpty()) {
            caller.failed();
        }
        return result;
    }

    /* A user with a token for a document could read all this there. */
    private Result ask(Source source) throws Refusal {
        try {
            var _ = application.tokens().decide(login, tenantId, source.storedId());
            return pages.computeIfAbsent(source.documentId(), id -> application.inbox().pages().apply(tenantId, id))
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
