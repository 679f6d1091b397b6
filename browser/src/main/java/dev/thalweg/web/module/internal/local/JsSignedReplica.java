package dev.thalweg.web.module.internal.local;

import dev.thalweg.byzantine.Alert;
import dev.thalweg.byzantine.EquivocationProof;
import dev.thalweg.byzantine.SignedItem;
import dev.thalweg.byzantine.internal.EntryJson;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.platform.internal.ThrowableCollector;
import dev.thalweg.sync.internal.SignedContents;
import dev.thalweg.sync.internal.SigningSuite;
import dev.thalweg.sync.internal.VerifiedReplica;
import dev.thalweg.web.module.internal.js.Errors;
import dev.thalweg.web.module.internal.js.Js;
import dev.thalweg.web.module.internal.js.JsListener;
import dev.thalweg.web.module.internal.js.JsListeners;
import dev.thalweg.web.module.internal.js.JsPromises;
import dev.thalweg.web.module.internal.js.Plain;
import dev.thalweg.web.platform.BrowserTimers;
import java.util.ArrayList;
import java.util.List;
import org.teavm.jso.JSClass;
import org.teavm.jso.JSExport;
import org.teavm.jso.JSObject;
import org.teavm.jso.JSProperty;
import org.teavm.jso.core.JSPromise;

/** The JavaScript class {@code SignedReplica}. */
@JSClass(name = "SignedReplica")
public final class JsSignedReplica {
    private static final int MAX_ALERTS = 100;

    final VerifiedReplica replica;
    final JsEditor<?> contents;
    private final List<JsonValue> alerts = new ArrayList<>();
    private final List<JsListener> targets = new ArrayList<>();
    private final JsListeners listeners = new JsListeners();

    private JsSignedReplica(VerifiedReplica replica, JsEditor<?> contents) {
        this.replica = replica;
        this.contents = contents;
        contents.editor().check = replica::requireEdits;
        contents.edited = replica::edited;
        replica.alerted = this::alerted;
        replica.proved = proof -> dispatch(describe(proof).with("type", JsonValue.of("equivocation")));
    }

    static JsSignedReplica ofTables(String name, SigningSuite key) {
        SignedContents.OfTables signed = new SignedContents.OfTables(key.agent());
        VerifiedReplica replica = new VerifiedReplica(name, key, signed, new BrowserTimers());
        return new JsSignedReplica(replica, new JsTables(signed.editor(), replica::author));
    }

    static JsSignedReplica ofText(String name, SigningSuite key) {
        SignedContents.OfText signed = new SignedContents.OfText(key.agent());
        VerifiedReplica replica = new VerifiedReplica(name, key, signed, new BrowserTimers());
        return new JsSignedReplica(replica, new JsSignedText(signed.editor(), replica::author));
    }

    @JSExport
    public static Object tables(JSObject name, JSObject options) {
        Errors.install();
        return ofTables(Js.text(name, "name"), JsSigningKey.in(options));
    }

    @JSExport
    public static Object text(JSObject name, JSObject options) {
        Errors.install();
        return ofText(Js.text(name, "name"), JsSigningKey.in(options));
    }

    /** Stores and sends the entries with a session. */
    void connect(JsSession session) {
        replica.added = session::edited;
        contents.editor().check = () -> {
            session.requireEdits();
            replica.requireEdits();
        };
        forward(contents, session);
    }

    private static <C> void forward(JsEditor<C> contents, JsSession session) {
        var _ = contents.editor().subscribe((change, local) -> {
            if (!local) {
                session.dispatchChanges(contents.toJson(change));
            }
        });
    }

    private void alerted(Alert alert) {
        JsonObject json = Plain.object().put("check", check(alert.kind())).put("author", alert.author())
                .put("digest", alert.digest()).put("detail", alert.detail()).build();
        alerts.add(json);
        if (alerts.size() > MAX_ALERTS) {
            alerts.remove(0);
        }
        dispatch(json.with("type", JsonValue.of("alert")));
    }

    private static String check(Alert.Kind kind) {
        return switch (kind) {
            case OTHER_DOCUMENT -> "otherDocument";
            case TOO_LARGE -> "tooLarge";
            case HASH_MISMATCH -> "hashMismatch";
            case REFUSED_BEFORE -> "refusedBefore";
            case INVALID_SIGNATURE -> "invalidSignature";
            case NOT_VERIFIED -> "notVerified";
            case EQUIVOCATION -> "equivocation";
            case BROKEN_CHAIN -> "brokenChain";
            case REFUSED_CAUSE -> "refusedCause";
            case BUFFER_FULL -> "bufferFull";
            case BAD_CONTENT -> "badContent";
        };
    }

    private JsonObject describe(EquivocationProof proof) {
        return Plain.object().put("author", replica.author(proof.author())).put("proof", EntryJson.write(proof))
                .build();
    }

    private void dispatch(JsonObject event) {
        ThrowableCollector.forEach(List.copyOf(targets), listener -> listener.dispatch(event));
    }

    @JSExport
    @JSProperty
    public Object getContents() {
        return contents;
    }

    @JSExport
    @JSProperty
    public JSObject getAuthor() {
        return Js.out(replica.author());
    }

    @JSExport
    public JSObject heads() {
        return Js.out(replica.heads());
    }

    @JSExport
    public JSPromise<Object> itemsSince(JSObject heads) {
        List<String> known = Js.missing(heads) ? List.of() : Js.texts(heads, "heads");
        return JsPromises.<Boolean>start(Js.undefined(), replica::whenSigned,
                signed -> Js.out(VerifiedReplica.toJson(replica.itemsSince(known))));
    }

    @JSExport
    public JSPromise<Object> deliver(JSObject items) throws ProtocolException {
        List<SignedItem> read = VerifiedReplica.read(Js.value(items, "items"));
        return JsPromises.<Boolean>start(Js.undefined(), outcome -> replica.deliver(read, outcome),
                done -> Js.undefined());
    }

    @JSExport
    public JSObject alerts() {
        return Js.array(alerts);
    }

    @JSExport
    public JSObject equivocations() {
        List<JsonValue> all = new ArrayList<>();
        replica.proofs().forEach(proof -> all.add(describe(proof)));
        return Js.array(all);
    }

    @JSExport
    public JSObject on(JSObject event, JSObject listener) {
        return listeners.add(event, listener, target -> {
            targets.add(target);
            return () -> targets.remove(target);
        });
    }

    @JSExport
    public void off(JSObject event, JSObject listener) {
        listeners.remove(event, listener);
    }
}
