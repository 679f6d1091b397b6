package dev.thalweg.web.module;

import dev.thalweg.text.internal.AbstractText;
import org.teavm.jso.JSExportClasses;

/**
 * Declares the exports of {@code local.js}: local-first documents. Programs import them from {@code thalweg-local.js};
 * they are documented in {@code thalweg-local.d.ts}.
 */
@JSExportClasses({JsDocumentFunctions.class, JsText.class, JsSession.class, JsInsecureTokens.class,
    JsCollaborativeText.class, JsTextUndo.class, JsEditor.class, JsTables.class, JsTable.class, JsList.class,
    JsSigningKey.class, JsSignedReplica.class, JsSignedText.class, JsTesting.class})
public final class LocalModule {
    private LocalModule() {}

    /** Returns a text as an instance of the JavaScript class {@code CollaborativeText}, for the demo. Not API. */
    public static Object export(AbstractText text) {
        return new JsCollaborativeText(text);
    }
}
