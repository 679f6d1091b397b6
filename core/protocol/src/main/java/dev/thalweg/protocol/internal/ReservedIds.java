package dev.thalweg.protocol.internal;

import dev.thalweg.protocol.Scopes;
import java.util.List;
import java.util.function.Predicate;

/**
 * The ids of the documents that the service keeps beside a shared one, such as its internal document. Each is the prefix of
 * its kind followed by the id of the shared document.
 */
/*
 * Earlier releases refuse service documents whose ids have a number sign, so none of these has a reserved id. With a
 * suffix instead of a prefix, an application's test of how an id begins would also match them.
 *
 * Another kind needs its prefix in PREFIXES, and nothing else: it is then open only to doc:manage, is hidden like the
 * internal documents, and is revoked and deleted with its shared document.
 */
public final class ReservedIds {
    /** How all of them begin. */
    public static final String RESERVED = "thalweg#";
    /** The prefix of internal documents. */
    public static final String INTERNAL = RESERVED + "internal:";
    /** The prefix of the documents that keep the Word files that were received and sent. */
    public static final String FILES = RESERVED + "files:";
    /** The prefix of the documents of lost rows, of which an id can have many. Nothing opens them. */
    public static final String LOST = RESERVED + "lost:";

    private static final String[] PREFIXES = {INTERNAL, FILES};

    private ReservedIds() {}

    /** A test of ids that also decides about reserved ones. No other test is asked about these. */
    @FunctionalInterface
    public interface Selector extends Predicate<String> {}

    /** Returns whether an id is reserved, even if no kind has its prefix. */
    public static boolean isReserved(String id) {
        return id.startsWith(RESERVED);
    }

    /** Returns the id of the shared document that a document is beside. For all others, that is their own id. */
    public static String shared(String id) {
        for (String prefix : PREFIXES) {
            if (id.startsWith(prefix)) {
                return id.substring(prefix.length());
            }
        }
        return id;
    }

    /** Returns the ids of all documents that can be beside a shared one. */
    public static List<String> beside(String id) {
        return isReserved(id) ? List.of() : List.of(PREFIXES).stream().map(prefix -> prefix + id).toList();
    }

    /** Returns whether the id of a token leaves its other scopes in force. */
    public static boolean permit(List<String> scopes, String id) {
        return !isReserved(id) || Scopes.contain(scopes, Scopes.MANAGE) || Scopes.contain(scopes, scope(id));
    }

    /** Returns the scope that a reserved id needs. */
    public static String scope(String id) {
        return id.startsWith(INTERNAL) ? Scopes.INTERNAL : Scopes.MANAGE;
    }

    /** Returns whether a rule, projection or migration with a test of ids concerns a document. */
    public static boolean selects(Predicate<String> documents, String id) {
        return (!isReserved(id) || documents instanceof Selector) && documents.test(id);
    }

    /**
     * Returns an id that an application has passed. It may come from a URL, and a backend may open every document.
     *
     * @throws IllegalArgumentException if it is reserved
     */
    public static String requireOrdinary(String id) {
        if (isReserved(id)) {
            throw new IllegalArgumentException("an id must not begin with " + RESERVED + ", was " + id);
        }
        return id;
    }
}
