package dev.thalweg.service.internal.webhooks;

import dev.thalweg.json.ProtocolException;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The kinds of events. */
enum EventType {
    /** A document was created. */
    CREATED("document.created"),
    /** A document was edited. */
    EDITED("document.edited"),
    /** A document was edited before, and has not been edited for a while. */
    IDLE("document.idle"),
    /** A document has a new summary. */
    SUMMARIZED("document.summarized"),
    /** Someone has requested a test; sent to every webhook. */
    TEST("webhook.test");

    private final String label;

    EventType(String label) {
        this.label = label;
    }

    /** Returns the name in JSON and in the database. */
    String label() {
        return label;
    }

    /** Returns the types that a webhook can select. */
    static Set<EventType> ofDocuments() {
        return EnumSet.complementOf(EnumSet.of(TEST));
    }

    /** Reads types that a webhook selects. */
    static Set<EventType> read(List<String> labels) throws ProtocolException {
        Set<EventType> types = EnumSet.noneOf(EventType.class);
        for (String label : labels) {
            types.add(Stream.of(values()).filter(type -> type != TEST && type.label.equals(label)).findFirst()
                    .orElseThrow(() -> new ProtocolException("events must be some of "
                            + ofDocuments().stream().map(EventType::label).collect(Collectors.joining(", "))
                            + ", was '" + label + "'")));
        }
        if (types.isEmpty()) {
            throw new ProtocolException("events must not be empty");
        }
        return types;
    }
}
