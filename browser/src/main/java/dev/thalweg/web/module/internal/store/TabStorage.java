package dev.thalweg.web.module.internal.store;

import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.protocol.MessageBody;
import dev.thalweg.web.platform.BrowserStorage;
import org.jspecify.annotations.Nullable;
import org.teavm.jso.JSBody;

/** Fits the records of a tab into its session storage. {@code docs/specifications/storage.md} has the format. */
final class TabStorage {
    private TabStorage() {}

    /** Returns a record, or an empty object if it is missing or damaged. */
    static JsonObject read(String key) {
        try {
            return JsonCasts.object(JsonValue.parse(String.valueOf(BrowserStorage.get(key)), MessageBody.CONTENTS),
                    key);
        } catch (ProtocolException e) {
            return JsonObject.EMPTY;
        }
    }

    /**
     * Writes or deletes a record. If it does not fit, the status is told, and the stored one gets the flag that edits are lost.
     *
     * @param instead the stored form of a record that gets the flag if the key is missing
     * @return whether the key exists
     */
    /* internal/hooks.ts reads the set of the keys that have failed. */
    @JSBody(params = {"key", "record", "instead"}, script = """
            var name = Symbol.for('thalweg.full'), full = globalThis[name] = globalThis[name] || new Set();
            var wasFull = full.delete(key);
            try {
              if (record) sessionStorage.setItem(key, '{"lost":0,' + record.slice(1));
              else sessionStorage.removeItem(key);
            } catch (e) {
              try {
                if (record) full.add(key);
                sessionStorage.setItem(key, (sessionStorage.getItem(key) || instead || '{"lost":0,' + record.split(',"document"')[0].slice(1) + '}')
                  .replace(/^{"lost":0,/, '{"lost":1,'));
              } catch (e) { record = null; }
            }
            if (wasFull !== full.has(key)) dispatchEvent(new Event('thalweg-tab'));
            return !!record;""")
    static native boolean write(String key, @Nullable String record, @Nullable String instead);
}
