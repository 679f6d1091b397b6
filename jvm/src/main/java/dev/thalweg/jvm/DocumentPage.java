package dev.thalweg.jvm;

import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Some of the documents that a user may open, sorted by id. See {@link ThalwegClient#documents()}. */
public final class DocumentPage {
    private final List<Entry> documents;
    private final @Nullable String next;

    private DocumentPage(List<Entry> documents, @Nullable String next) {
        this.documents = documents;
        this.next = next;
    }

    /** Reads the response of the service. */
    public static DocumentPage read(JsonObject json) throws ProtocolException {
        List<Entry> documents = new ArrayList<>();
        for (JsonValue value : json.array("documents").values()) {
            JsonObject entry = JsonCasts.object(value, "document");
            documents.add(new Entry(entry.string("id"), entry.string("role"), entry.optionalBool("service", false),
                    entry.optionalBool("localFirst", false)));
        }
        return new DocumentPage(List.copyOf(documents), json.optionalString("next"));
    }

    /** Returns the documents of this page. */
    public List<Entry> documents() {
        return documents;
    }

    /** Returns the argument {@code after} for the next page, or null if this is the last one. */
    public @Nullable String next() {
        return next;
    }

    /** A document. It is of neither kind if it was shared before it was created. */
    public static final class Entry {
        private final String id;
        private final String role;
        private final boolean service;
        private final boolean localFirst;

        private Entry(String id, String role, boolean service, boolean localFirst) {
            this.id = id;
            this.role = role;
            this.service = service;
            this.localFirst = localFirst;
        }

        /** Returns the id. */
        public String id() {
            return id;
        }

        /** Returns the user's role: {@code viewer}, {@code member}, {@code admin} or {@code owner}. */
        public String role() {
            return role;
        }

        /** Returns whether a service document has this id. */
        public boolean service() {
            return service;
        }

        /** Returns whether a local-first document has this id. */
        public boolean localFirst() {
            return localFirst;
        }

        @Override
        public String toString() {
            return id + " (" + role + ")";
        }
    }
}
