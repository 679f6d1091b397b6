package dev.thalweg.web.module;

import dev.thalweg.web.module.internal.CommonExports;
import dev.thalweg.web.module.internal.local.TextStore;
import dev.thalweg.web.module.internal.store.JsStore;
import org.teavm.jso.JSExport;
import org.teavm.jso.JSExportClasses;
import org.teavm.jso.JSObject;

/**
 * Declares the exports of {@code thalweg.js}. They are documented in {@code thalweg.d.ts}; {@code EsModuleIT} compares
 * the names.
 */
@JSExportClasses(CommonExports.class)
public final class Module {
    private Module() {}

    /** Deletes all documents of a store. */
    @JSExport
    public static Object clearStore(JSObject store, JSObject options) {
        return JsStore.clear(store, options);
    }

    /** Asks the browser not to evict the stores of this origin. */
    @JSExport
    public static Object requestPersistentStorage() {
        return TextStore.persist();
    }
}
