package dev.thalweg.jvm.internal.client;

import dev.thalweg.jvm.TypedList;
import dev.thalweg.schema.Codec;
import dev.thalweg.sync.internal.ListEditor;

/** The list of a document that a client has opened. */
final class OpenList<E> extends TypedList<E> {
    OpenList(ListEditor editor, Codec<E> codec) {
        super(editor, codec);
    }
}
