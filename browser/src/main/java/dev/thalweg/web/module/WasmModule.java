package dev.thalweg.web.module;

import dev.thalweg.json.ProtocolException;
import dev.thalweg.web.module.internal.js.Errors;
import dev.thalweg.web.module.internal.js.Js;
import dev.thalweg.web.module.internal.local.HandleFunctions;
import org.teavm.jso.JSBody;
import org.teavm.jso.JSExport;
import org.teavm.jso.JSObject;
import org.teavm.jso.core.JSNumber;

/** Declares the export of {@code functions.wasm}, on which {@code thalweg/wasm} is built. */
final class WasmModule {
    private WasmModule() {}

    /**
     * Calls one of the functions on handles of {@code thalweg-local.d.ts}.
     *
     * @return its result, or the {@code Error} to throw; exceptions of WebAssembly cannot have a {@code code}
     */
    @JSExport
    public static JSObject call(String function, JSObject a, JSObject b, JSObject c, JSObject d, JSObject e) {
        try {
            return dispatch(function, a, b, c, d, e);
        } catch (ProtocolException | RuntimeException thrown) {
            return error(String.valueOf(thrown.getMessage()), Errors.code(thrown));
        }
    }

    private static JSObject dispatch(String function, JSObject a, JSObject b, JSObject c, JSObject d, JSObject e)
            throws ProtocolException {
        if (function.equals("create_doc")) {
            return JSNumber.valueOf(HandleFunctions.create(a));
        }
        int handle = HandleFunctions.handle(a);
        return switch (function) {
            case "free_doc" -> {
                HandleFunctions.DOCUMENTS.freeDoc(handle);
                yield Js.undefined();
            }
            case "doc_insert" -> HandleFunctions.insert(handle, b, c, d);
            case "doc_update" -> HandleFunctions.update(handle, b, c, d, e);
            case "doc_delete" -> HandleFunctions.delete(handle, b, c);
            case "doc_merge_remote" -> HandleFunctions.mergeRemote(handle, b);
            case "doc_get_pending" -> HandleFunctions.getPending(handle, b);
            case "doc_sync_state" -> Js.out(HandleFunctions.DOCUMENTS.docSyncState(handle));
            case "ephemeral_set" -> HandleFunctions.ephemeralSet(handle, b, c, d, e);
            case "ephemeral_get" -> HandleFunctions.ephemeralGet(handle, b, c);
            case "ephemeral_get_all" -> HandleFunctions.ephemeralGetAll(handle, b);
            case "ephemeral_merge" -> HandleFunctions.ephemeralMerge(handle, b);
            default -> throw new IllegalArgumentException("unknown function " + function);
        };
    }

    @JSBody(params = {"message", "code"}, script = """
            return Object.assign(new Error(message), { name: 'ThalwegError', code: code });""")
    private static native JSObject error(String message, String code);
}
