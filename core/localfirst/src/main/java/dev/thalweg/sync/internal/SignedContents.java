package dev.thalweg.sync.internal;

import dev.thalweg.byzantine.SignedDocument;
import dev.thalweg.byzantine.SignedText;
import dev.thalweg.byzantine.internal.SignedTables;
import dev.thalweg.eventgraph.RowChange;
import dev.thalweg.eventgraph.TextChange;
import java.util.ArrayList;
import java.util.List;

/**
 * The contents of a {@link VerifiedReplica}: tables or a text, with their editor.
 *
 * @param <C> the type of a change
 */
/*
 * The application keeps one editor, but the document below it can be exchanged. When SignedReplica learns that an
 * author has signed two histories, it builds a new document from all entries. This class hides that from the editor's
 * listeners, and hides from VerifiedReplica whether the document has tables or a text.
 *
 * The invariant is that after `report`, the editor works on the replica's current document, and has been given each
 * merged change once. Between two calls, the changes wait in `merged`.
 *
 * Ada uses one key on two devices, and types "left" on one and "right" on the other. Bob receives the first entry. His
 * document merges it, and `report` passes on the insertion of "left". The second entry proves that Ada has two
 * histories, so his replica builds a new document with both words. `report` finds that this is not the editor's
 * document. It moves the editor there, and passes on one change that replaces the whole text.
 */
public abstract class SignedContents<C> {
    /* The changes of merged entries that the editor has not reported yet. */
    final List<C> merged = new ArrayList<>();

    SignedContents() {}

    /** Returns the editor. */
    public abstract Editor<C> editor();

    /** See {@link Replica#storedKind}. */
    abstract String kind();

    /** Returns the document on which the editor works. */
    abstract SignedDocument document();

    /** Moves the editor to a document that was built again, and returns the change from the old contents to the new. */
    abstract C replace(SignedDocument rebuilt);

    /** See {@link Replica#contents}. */
    abstract String describe();

    /** Returns empty contents of the same kind and agent. */
    abstract SignedContents<C> empty();

    /**
     * Passes the waiting changes to the editor, and moves it to the replica's current document if that is a new one.
     */
    final void report(SignedDocument current) {
        if (!current.equals(document())) {
            merged.add(replace(current));
        }
        List<C> changes = List.copyOf(merged);
        merged.clear();
        editor().mergedAll(changes);
    }

    /** Signed tables. */
    public static final class OfTables extends SignedContents<List<RowChange>> {
        private final TableEditor editor;
        private SignedTables document;

        /** Creates empty tables for the agent of a key. */
        public OfTables(String agent) {
            document = new SignedTables(agent);
            document.onMerge(merged::add);
            editor = new TableEditor(document.tables());
        }

        @Override
        public TableEditor editor() {
            return editor;
        }

        @Override
        String kind() {
            return "signed-tables";
        }

        @Override
        SignedDocument document() {
            return document;
        }

        @Override
        List<RowChange> replace(SignedDocument rebuilt) {
            document = (SignedTables) rebuilt;
            document.onMerge(merged::add);
            return editor.replace(document.tables());
        }

        @Override
        String describe() {
            return new TableReplica(document.tables()).contents();
        }

        @Override
        OfTables empty() {
            return new OfTables(document.agent());
        }
    }

    /** A signed text. */
    public static final class OfText extends SignedContents<TextChange> {
        private final PlainTextEditor editor;
        private SignedText document;

        /** Creates an empty text for the agent of a key. */
        public OfText(String agent) {
            document = new SignedText(agent);
            document.onMerge(merged::add);
            editor = new PlainTextEditor(document.text());
        }

        @Override
        public PlainTextEditor editor() {
            return editor;
        }

        @Override
        String kind() {
            return "signed-text";
        }

        @Override
        SignedDocument document() {
            return document;
        }

        @Override
        TextChange replace(SignedDocument rebuilt) {
            document = (SignedText) rebuilt;
            document.onMerge(merged::add);
            return editor.replace(document.text());
        }

        @Override
        String describe() {
            return document.text().text();
        }

        @Override
        OfText empty() {
            return new OfText(document.agent());
        }
    }
}
