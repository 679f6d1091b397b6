package dev.thalweg.web.module.internal.dds;

import dev.thalweg.dds.claims.ClaimOutcome;
import dev.thalweg.dds.claims.ClaimsEvent;
import dev.thalweg.dds.claims.SharedClaims;
import dev.thalweg.json.JsonObject;
import dev.thalweg.web.module.internal.JsContainer;
import dev.thalweg.web.module.internal.js.Js;
import dev.thalweg.web.module.internal.js.Plain;
import org.teavm.jso.JSClass;
import org.teavm.jso.JSExport;
import org.teavm.jso.JSObject;
import org.teavm.jso.core.JSPromise;

/** The JavaScript class {@code SharedClaims}. */
@JSClass(name = "SharedClaims")
public final class JsClaims extends JsChannel<ClaimsEvent> {
    private final SharedClaims claims;

    JsClaims(JsContainer container, SharedClaims claims) {
        super(container, claims);
        this.claims = claims;
    }

    /** Returns the URL that identifies the type in schemas and documents. */
    @JSExport
    public static String type() {
        return SharedClaims.TYPE.attributes().type();
    }

    @JSExport
    public JSObject holder(JSObject key) {
        return Js.out(claims.holder(Js.text(key, "key")));
    }

    @JSExport
    public JSObject keys() {
        return Js.out(claims.keys());
    }

    @JSExport
    public boolean pending(JSObject key) {
        return claims.pending(Js.text(key, "key"));
    }

    @JSExport
    public JSPromise<Object> claim(JSObject key, JSObject value, JSObject options) {
        return writes().<ClaimOutcome>outcome(options,
                outcome -> claims.claim(Js.text(key, "key"), Js.value(value, "value"), outcome), JsClaims::settled);
    }

    /** For Java programs: calls it without options. */
    public JSPromise<Object> claim(JSObject key, JSObject value) {
        return claim(key, value, Js.undefined());
    }

    @JSExport
    public JSPromise<Object> compareAndSet(JSObject key, JSObject value, JSObject options) {
        return writes().<ClaimOutcome>outcome(options,
                outcome -> claims.compareAndSet(Js.text(key, "key"), Js.value(value, "value"), outcome),
                JsClaims::settled);
    }

    /** For Java programs: calls it without options. */
    public JSPromise<Object> compareAndSet(JSObject key, JSObject value) {
        return compareAndSet(key, value, Js.undefined());
    }

    @JSExport
    public JSPromise<Object> release(JSObject key, JSObject options) {
        return writes().<ClaimOutcome>outcome(options, outcome -> claims.release(Js.text(key, "key"), outcome),
                JsClaims::settled);
    }

    /** For Java programs: calls it without options. */
    public JSPromise<Object> release(JSObject key) {
        return release(key, Js.undefined());
    }

    private static Object settled(ClaimOutcome outcome) {
        return Js.out(switch (outcome) {
            case ClaimOutcome.Accepted accepted -> Plain.outcome("accepted").put("value", accepted.value()).build();
            case ClaimOutcome.Lost lost -> Plain.outcome("lost").put("holder", lost.holder()).build();
            case ClaimOutcome.AlreadyClaimed claimed -> Plain.outcome("alreadyClaimed")
                    .put("holder", claimed.holder()).build();
            case ClaimOutcome.AlreadyPending pending -> Plain.outcome("alreadyPending").build();
            case ClaimOutcome.Aborted aborted -> Plain.outcome("aborted").build();
            case ClaimOutcome.Unknown unknown -> Plain.unknown(unknown.reason()).build();
        });
    }

    @Override
    public JsonObject describe(ClaimsEvent event) {
        return switch (event) {
            case ClaimsEvent.Claimed claimed -> Plain.event("claimed", event).put("key", claimed.key())
                    .put("value", claimed.value()).put("previousValue", claimed.previous()).build();
            case ClaimsEvent.Released released -> Plain.event("released", event).put("key", released.key())
                    .put("previousValue", released.previous()).build();
            case ClaimsEvent.Filed filed -> Plain.event("filed", event).put("key", filed.key())
                    .put("value", filed.value()).build();
            case ClaimsEvent.Lost lost -> Plain.event("lost", event).put("key", lost.key()).put("value", lost.value())
                    .put("holder", lost.holder()).build();
            case ClaimsEvent.Aborted aborted -> Plain.event("aborted", event).put("key", aborted.key())
                    .put("value", aborted.value()).build();
        };
    }
}
