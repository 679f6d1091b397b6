package dev.thalweg.web.module;

import dev.thalweg.web.module.internal.CommonExports;
import dev.thalweg.web.module.internal.JsClient;
import dev.thalweg.web.module.internal.dds.JsSharedString;
import dev.thalweg.web.module.internal.local.TextStore;
import dev.thalweg.web.module.internal.store.JsStore;
import dev.thalweg.web.module.internal.tree.JsSharedTree;
import org.teavm.jso.JSExport;
import org.teavm.jso.JSExportClasses;
import org.teavm.jso.JSObject;

/**
 * Declares the exports of {@code thalweg-app.js}: the client with maps, strings and trees. They are listed in
 * {@code thalweg-app.d.ts}.
 */
@JSExportClasses({CommonExports.Client.class, CommonExports.StringsAndTrees.class})
public final class AppModule {
    private AppModule() {}

    /** See {@link Module#clearStore}. */
    @JSExport
    public static Object clearStore(JSObject store, JSObject options) {
        return JsStore.clear(store, options);
    }

    /** See {@link Module#requestPersistentStorage}. */
    @JSExport
    public static Object requestPersistentStorage() {
        return TextStore.persist();
    }

    /** See {@link FullModule#duplicate}. */
    @JSExport
    static Object duplicate(JsClient client, JSObject id, JSObject schema, JSObject options) {
        return client.duplicate(id, schema, options);
    }

    /** Registers the data structures. The build replaces the export of this name by a call. */
    @JSExport
    public static void onImport() {
        JsSharedString.register();
        JsSharedTree.register();
    }
}
