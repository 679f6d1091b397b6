package dev.thalweg.eventgraph;

import dev.thalweg.json.ProtocolException;

/** The kinds of documents that replicas and hubs exchange, distinguished by the operations of their events. */
public enum DocumentKind {
    /** A {@link TableDocument}. */
    TABLES("tables", EventFormat.TABLE_EVENTS),
    /** A {@link TextDocument}, with or without marks. */
    TEXT("text", EventFormat.EVENTS),
    /** A {@link ListDocument}. */
    LIST("list", EventFormat.LIST_EVENTS),
    /**
     * A signed document of {@code dev.thalweg.byzantine}. Its events are signed entries, which only that package reads.
     */
    SIGNED("signed", -1);

    private final String label;
    private final int mark;

    DocumentKind(String label, int mark) {
        this.label = label;
        this.mark = mark;
    }

    /** Returns the name in messages: {@code tables}, {@code text}, {@code list} or {@code signed}. */
    public String label() {
        return label;
    }

    /**
     * Returns the kind with a {@linkplain #label label}.
     *
     * @throws ProtocolException if there is none
     */
    public static DocumentKind read(String label) throws ProtocolException {
        for (DocumentKind kind : values()) {
            if (kind.label.equals(label)) {
                return kind;
            }
        }
        throw new ProtocolException("kind must be tables, text, list or signed, was " + label);
    }

    /**
     * Returns the kind of a document from its {@linkplain EventDocument#encode encoded} events. Reads only the header.
     *
     * @throws ProtocolException if the kind is unknown
     */
    public static DocumentKind of(byte[] bytes) throws ProtocolException {
        int found = EventFormat.kindOfEvents(bytes);
        for (DocumentKind kind : values()) {
            if (kind.mark == found) {
                return kind;
            }
        }
        throw new ProtocolException("unknown kind of events: " + found);
    }
}
