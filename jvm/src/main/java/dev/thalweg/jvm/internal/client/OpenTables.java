package dev.thalweg.jvm.internal.client;

import dev.thalweg.jvm.Tables;
import dev.thalweg.sync.internal.TableEditor;
import java.util.function.UnaryOperator;

/** The tables of a document that a client has opened. */
final class OpenTables extends Tables {
    OpenTables(TableEditor editor, UnaryOperator<String> authors) {
        super(editor, authors);
    }
}
