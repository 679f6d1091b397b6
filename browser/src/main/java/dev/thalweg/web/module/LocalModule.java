package dev.thalweg.web.module;

import dev.thalweg.web.module.internal.JsCollaborativeText;
import dev.thalweg.web.module.internal.JsInsecureTokens;
import dev.thalweg.web.module.internal.JsTextUndo;
import dev.thalweg.web.module.internal.local.JsDocumentFunctions;
import dev.thalweg.web.module.internal.local.JsEditor;
import dev.thalweg.web.module.internal.local.JsList;
import dev.thalweg.web.module.internal.local.JsSession;
import dev.thalweg.web.module.internal.local.JsSignedReplica;
import dev.thalweg.web.module.internal.local.JsSignedText;
import dev.thalweg.web.module.internal.local.JsSigningKey;
import dev.thalweg.web.module.internal.local.JsTable;
import dev.thalweg.web.module.internal.local.JsTables;
import dev.thalweg.web.module.internal.local.JsTesting;
import dev.thalweg.web.module.internal.local.JsText;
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
}
