package dev.thalweg.web.module.internal.store;

import dev.thalweg.replication.internal.DeviceStore;
import dev.thalweg.web.module.internal.ClientUser;
import dev.thalweg.web.module.internal.js.Js;
import dev.thalweg.web.module.internal.js.PageEvents;
import dev.thalweg.web.module.internal.local.TextStore;
import org.jspecify.annotations.Nullable;
import org.teavm.jso.JSBody;
import org.teavm.jso.JSFunctor;
import org.teavm.jso.JSObject;

/**
 * Sends the edits that a client's user has left in other service documents, one document after the other. For a database, it begins
 * with the client's first connection, and again after each outage. {@code stores/backlog.ts} takes over if the page calls
 * {@code sendUnsent}. Without a store, {@link TabBacklog} chooses the documents.
 */
public abstract class StoredSenders implements JSObject {
    /* A document that cannot be sent, such as a deferred one, must not hold up the others. */
    private static final int SENDING_MILLIS = 30_000;

    @JSFunctor
    private interface Listing extends JSObject {
        JSObject get(String store);
    }

    /**
     * Returns the senders of a store, or null if that is no database.
     *
     * @param client exports {@code openExisting}. Its containers need the members that {@link #create} uses
     */
    public static @Nullable StoredSenders ofStore(Object client, ClientUser user, String store, String tenant) {
        return !TextStore.hasDatabases() ? null
                : create(client, store, name -> JsStore.listUnsent(name, user, tenant, true),
                        DeviceStore.LOG + DeviceStore.key("doc", tenant, ""), SENDING_MILLIS);
    }

    /**
     * Returns those of the tab, or null outside of pages.
     *
     * @param shown whether the client is the npm package's, so that {@code thalweg-status} can show its work
     */
    public static @Nullable StoredSenders ofTab(Object client, boolean shown, ClientUser user, String tenant) {
        if (!PageEvents.isPage()) {
            return null;
        }
        StoredSenders senders = create(client, null, name -> Js.undefined(), "", SENDING_MILLIS);
        TabBacklog.install(client, shown, user, tenant, senders);
        return senders;
    }

    /**
     * Runs the application's opening of a document once that is not being sent. It would lack the stored edits otherwise.
     *
     * @param opening gets the function {@code follow}, which calls {@link #check} and {@link #release} for the promise of a container
     */
    public abstract void open(String id, JSObject run, JSObject opening);

    /** Looks for work in the tab. Call it when an opening has ended. */
    public abstract void check();

    /** Call it when an opening has failed, or its document is closed. */
    public abstract void release(String id);

    /**
     * @param again    whether the document has had a connection before, or has failed to get one
     * @param replaced whether {@code stores/backlog.ts} sends the work of stores
     */
    public abstract void connected(String id, boolean again, boolean replaced);

    /** Returns whether an opening is one of this class. */
    @JSBody(params = "options", script = "return !!(options && options[Symbol.for('thalweg.sender')]);")
    public static native boolean isOwn(JSObject options);

    /*
     * `inUse` has the ids of the documents that the application has open, or is opening. These send their edits themselves. Each
     * opening has asked for a token, which may name another user than before, so the tab is checked again.
     *
     * `send` resolves to the error of the opening. With a listener, all rejected work is kept until the user has seen it. An aborted
     * opening would go on, and could take the records of a tab away from the application's. A sender of deferred edits reconnects
     * again and again, which must not start another round.
     */
    @JSBody(params = {"client", "store", "list", "prefix", "millis"}, script = """
            var inUse = [], sending, begun, running, ignore = function() {};
            var senders = {inUse: inUse, check: ignore, send: function(id) {
              var control = new AbortController(), options = store ? {signal: control.signal} : {};
              var stop = function() { control.abort(); }, timer = setTimeout(stop, millis);
              var end = function(error) { clearTimeout(timer); sending = null; return error; };
              options[Symbol.for('thalweg.reserved')] = options[Symbol.for('thalweg.sender')] = true;
              var sent = client.openExisting(id, {initialObjects: {}}, options).then(function(container) {
                container.watchReturnedWork(ignore);
                container.onRejectedEdit(ignore);
                return new Promise(function(resolve) {
                  container.on('saved', resolve);
                  container.on('closed', resolve);
                  container.on('connected', function() { if (container.readOnly) resolve(); });
                  control.signal.onabort = resolve;
                  if (!container.dirty || control.signal.aborted) resolve();
                }).then(function() { return container.close({discard: true}); });
              }).then(end, end);
              sending = [id, stop, sent];
              return sent;
            }, release: function(id) {
              inUse.splice(inUse.indexOf(id), 1);
            }, open: function(id, run, opening) {
              var release = function() { senders.release(id); };
              inUse.push(id);
              opening.follow = function(promise) {
                promise.then(function(container) { container.on('closed', release); }, release);
                promise.then(senders.check, senders.check);
              };
              if (!sending || sending[0] !== id) return run();
              sending[2].then(run);
              sending[1]();
            }, connected: function(id, again, replaced) {
              if (running || sending && sending[0] === id || begun && !again) return;
              begun = true;
              senders.check();
              running = store && !replaced && list(store).then(function(streams) {
                return streams.split('\\n').reduce(function(before, stream) {
                  var id = stream.startsWith(prefix) && decodeURIComponent(stream.slice(prefix.length).split('/')[0]);
                  return before.then(function() { return id && !inUse.includes(id) && senders.send(id); });
                }, Promise.resolve());
              }).catch(ignore).then(function() { running = false; });
            }};
            return senders;""")
    private static native StoredSenders create(Object client, @Nullable String store, Listing list, String prefix,
            int millis);
}
