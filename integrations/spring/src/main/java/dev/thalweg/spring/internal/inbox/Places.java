package dev.thalweg.spring.internal.inbox;

import dev.thalweg.jvm.comments.internal.ThreadContent;

/**
 * The strings that say where in a document something has happened: the id of a thread, the path of a text's handle, or
 * {@code node/} and the identifier of a node. The empty one stands for the whole document.
 */
/* The id of a thread has no slash. So a user who chooses one cannot delete the rows of other places together with it. */
final class Places {
    private static final String NODE = "node/";

    private Places() {}

    static String ofNode(String id) {
        return id.isEmpty() ? "" : NODE + id;
    }

    /** Returns the text or the node that a thread is about. */
    static String of(ThreadContent thread) {
        return thread.node() != null ? ofNode(thread.node()) : thread.text() == null ? "" : thread.text().path();
    }

    static boolean isThread(String place) {
        return !place.isEmpty() && !place.contains("/");
    }

    static boolean isText(String place) {
        return place.startsWith("/");
    }

    /** Returns the identifier in a place, or an empty string. */
    static String nodeId(String place) {
        return place.startsWith(NODE) ? place.substring(NODE.length()) : "";
    }
}
