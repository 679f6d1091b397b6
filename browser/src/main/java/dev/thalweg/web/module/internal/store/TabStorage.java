package dev.thalweg.web.module.internal.store;

import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.protocol.MessageBody;
import org.jspecify.annotations.Nullable;
import org.teavm.jso.JSBody;

/** Fits the records of a tab into its session storage. {@code docs/specifications/storage.md} has the format. */
/*
 * The batches of consecutive keys differ in their character, and in numbers that grow by one: their ids and their position.
 * With each number replaced by its growth, about one text for each character remains, and a key needs only the index of its
 * text. The characters before a number tell which earlier number it follows. This knows no data structure, and restores the
 * record exactly.
 */
final class TabStorage {
    private TabStorage() {}

    /** Returns a record, or an empty object if it is missing or damaged. */
    static JsonObject read(String key) {
        try {
            return JsonCasts.object(JsonValue.parse(unpacked(key), MessageBody.CONTENTS), key);
        } catch (ProtocolException e) {
            return JsonObject.EMPTY;
        }
    }

    @JSBody(params = "key", script = """
            try {
              var text = sessionStorage.getItem(key) || '', record = JSON.parse(text), last = {};
              return record.version !== 2 ? text : text.slice(0, 10) + record.parts.map(function(part) {
                return (part.split ? part : record.parts[part]).split('\\n').reduce(function(before, piece, i) {
                  var context = before.slice(-8);
                  return before + (i % 2 ? last[context] = (last[context] | 0) + Number(piece) : piece);
                });
              }).join('},{').slice(1);
            } catch (e) { return ''; }""")
    private static native String unpacked(String key);

    /**
     * Writes or deletes a record. If it does not fit, the status is told, and the stored one gets the flag that edits are lost.
     *
     * @param instead the stored form of a record that gets the flag if the key is missing
     * @return whether the key exists
     */
    /*
     * A short record stays as it is, which is faster. Packing would lengthen one
     * without repetitions. internal/hooks.ts reads the set of the keys that have failed.
     */
    @JSBody(params = {"key", "record", "instead"}, script = """
            var name = Symbol.for('thalweg.full'), full = globalThis[name] = globalThis[name] || new Set();
            var last = {}, indexes = new Map(), wasFull = full.delete(key);
            var packed = record && record.length > 100000 && '{"version":2,"parts":' + JSON.stringify(record.split('},{').map(function(part, i) {
              var text = part.replace(/[1-9]\\d{0,8}/g, function(number, at) {
                var context = part.substring(at - 8, at), growth = number - (last[context] | 0);
                last[context] = number;
                return '\\n' + growth + '\\n';
              });
              return indexes.get(text) || (indexes.set(text, i), text);
            })) + '}';
            try {
              if (record) sessionStorage.setItem(key, '{"lost":0,' + (packed && packed.length < record.length ? packed : record).slice(1));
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
