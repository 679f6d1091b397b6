package dev.thalweg.web.module.internal;

import dev.thalweg.container.internal.connection.ServiceAudience;
import dev.thalweg.json.JsonValue;
import dev.thalweg.presence.internal.Attendee;
import dev.thalweg.presence.internal.Presence;
import dev.thalweg.presence.internal.Workspace;
import dev.thalweg.schema.Codecs;
import dev.thalweg.schema.Reading;
import dev.thalweg.web.module.internal.js.Js;
import org.jspecify.annotations.Nullable;
import org.teavm.jso.JSClass;
import org.teavm.jso.JSExport;
import org.teavm.jso.JSObject;

/** The JavaScript class {@code Workspace}: a named group of ephemeral values. */
@JSClass(name = "Workspace")
public final class JsWorkspace {
    private final Presence presence;
    private final ServiceAudience audience;
    private final Workspace workspace;

    JsWorkspace(Presence presence, ServiceAudience audience, Workspace workspace) {
        this.presence = presence;
        this.audience = audience;
        this.workspace = workspace;
    }

    @JSExport
    public Object latest(JSObject name, JSObject ttlMillis) {
        return new JsLatest(presence, audience,
                workspace.latest(Js.text(name, "name"), Codecs.JSON, ttl(ttlMillis)));
    }

    @JSExport
    public Object latestMap(JSObject name, JSObject ttlMillis) {
        return new JsLatestMap(presence, workspace.latestMap(Js.text(name, "name"), Codecs.JSON, ttl(ttlMillis)));
    }

    /** Returns the attendee with an id, or null if there is none. */
    static @Nullable Attendee attendee(Presence presence, JSObject id) {
        return presence.attendee(Js.text(id, "attendeeId"));
    }

    /** Converts a value to JavaScript, an absent one to {@code undefined}. The codec accepts any JSON. */
    static JSObject out(Reading<JsonValue> reading) {
        return reading instanceof Reading.Decoded<JsonValue> decoded ? Js.out(decoded.value()) : Js.undefined();
    }

    private static double ttl(JSObject ttlMillis) {
        return Js.missing(ttlMillis) ? 0 : Js.number(ttlMillis, "ttlMillis");
    }
}
