package dev.thalweg.web.module.internal.store;

import dev.thalweg.container.internal.device.TabWork;
import dev.thalweg.json.JsonObject;
import dev.thalweg.web.module.internal.ClientUser;
import dev.thalweg.web.module.internal.DocumentUser;
import dev.thalweg.web.module.internal.js.Js;
import org.teavm.jso.JSBody;
import org.teavm.jso.JSFunctor;
import org.teavm.jso.JSObject;

/**
 * Answers for the work that a client's user has left in the tab, in documents that are not open: the records of {@link TabRecord} and
 * those of {@code stores/kept.ts}. It sends their pending edits, lets the browser ask before the page ends, and lists them for
 * {@code elements/status/tab.ts}. It also opens a document without pending edits, to learn whether that was deleted.
 */
final class TabBacklog {
    @JSFunctor
    private interface Reader extends JSObject {
        /**
         * @param typist the user in the key of typed values, or an empty string
         * @param answer receives the edits of the record, or undefined if it is another user's or another page has it
         */
        void get(String key, String id, String typist, JSObject answer);
    }

    private TabBacklog() {}

    /** Lets senders look for such work. They ask for tokens only if there is some. */
    static void install(Object client, boolean shown, ClientUser users, String tenant, StoredSenders senders) {
        install(client, shown, tenant, senders, users.owner(tenant, "") != null, (key, id, typist, answer) -> {
            // One person can have another id in each document.
            DocumentUser user = users.opening(tenant, id, null, Js.undefined());
            user.identify(() -> PageLocks.whenLeft(key, free -> {
                JsonObject record = TabStorage.read(key);
                JsonObject owner = TabRecord.ownerOf(record);
                boolean own = owner == null ? typist.equals(user.id()) : user.owns(owner);
                JsStore.call(answer, free && own ? JsStore.edits(TabWork.edits(record)) : Js.undefined());
            }));
        });
    }

    /*
     * internal/hooks.ts describes `tab`. A sender takes the records of its document, so an entry without a key stands for them
     * meanwhile. With `userId`, the client needs no opening to begin, but lets the first one of the page go first.
     */
    @JSBody(params = {"client", "shown", "tenant", "senders", "hasUser", "read"}, script = """
            var name = Symbol.for('thalweg.left'), all = shown ? globalThis[name] = globalThis[name] || new Set() : new Set();
            var records = [], attempts = new Map(), sending, latest;
            var list = function() {
              var found = latest = [], answers = [], used = globalThis[Symbol.for('thalweg.tab')] || new Set();
              try {
                Object.keys(sessionStorage).forEach(function(key) {
                  var parts = /^thalweg\\/(tab\\/(.*)\\/(.*)|typed\\/(.*]).*)\\//.exec(key) || [];
                  var names = parts[4] ? JSON.parse(parts[4]) : ['', parts[3], parts[2]].map(decodeURIComponent), id = names[1];
                  if (names[2] === tenant && !senders.inUse.includes(id) && !used.has(key)) {
                    all.add(tab);
                    answers.push(new Promise(function(resolve) { read(key, id, names[0], resolve); }).then(function(edits) {
                      return edits && Promise.resolve(shown && client.createContainer({initialObjects: {}})).then(function(empty) {
                        found.push({id: id, key: key, edits: edits, document: empty});
                      });
                    }));
                  }
                });
              } catch (e) {}
              Promise.all(answers).then(function() {
                if (found !== latest || !all.has(tab)) return;
                found.forEach(function(record) {
                  var id = record.id;
                  if (sending || attempts.has(id) || senders.inUse.includes(id)) return;
                  sending = {id: id};
                  senders.send(id).then(function(error) {
                    attempts.set(id, error);
                    sending = null;
                    list();
                  });
                });
                records = found.concat(sending || []);
                tab.checking = false;
                addEventListener('beforeunload', ask);
                dispatchEvent(new Event('thalweg-tab'));
              });
              return answers.length;
            };
            var ask = function(event) { if (tab.records().length) event.preventDefault(); };
            var tab = {client: client, attempts: attempts, records: function() {
              return records.filter(function(record) { return !record.key || sessionStorage.getItem(record.key); });
            }, check: senders.check = function() {
              attempts.clear();
              if (tab.checking = list() > 0) dispatchEvent(new Event('thalweg-tab'));
            }};
            if (hasUser) setTimeout(tab.check, 1000);""")
    private static native void install(Object client, boolean shown, String tenant, JSObject senders, boolean hasUser,
            Reader read);
}
