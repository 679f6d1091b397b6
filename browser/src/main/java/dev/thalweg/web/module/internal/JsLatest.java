package dev.thalweg.web.module.internal;

import dev.thalweg.container.internal.connection.ServiceAudience;
import dev.thalweg.json.JsonValue;
import dev.thalweg.presence.internal.Attendee;
import dev.thalweg.presence.internal.Latest;
import dev.thalweg.presence.internal.Presence;
import dev.thalweg.schema.Reading;
import dev.thalweg.web.module.internal.js.Js;
import dev.thalweg.web.module.internal.js.Plain;
import java.util.ArrayList;
import java.util.List;
import org.teavm.jso.JSClass;
import org.teavm.jso.JSExport;
import org.teavm.jso.JSObject;
import org.teavm.jso.JSProperty;

/** The JavaScript class {@code Latest}: an ephemeral value of each attendee. */
@JSClass(name = "Latest")
public final class JsLatest {
    private final Presence presence;
    private final ServiceAudience audience;
    private final Latest<JsonValue> latest;

    JsLatest(Presence presence, ServiceAudience audience, Latest<JsonValue> latest) {
        this.presence = presence;
        this.audience = audience;
        this.latest = latest;
    }

    @JSExport
    @JSProperty
    public JSObject getLocal() {
        return JsWorkspace.out(latest.local());
    }

    @JSExport
    public void set(JSObject value) {
        latest.set(Js.value(value, "value"));
    }

    @JSExport
    public void clear() {
        latest.clear();
    }

    @JSExport
    public JSObject remote(JSObject attendeeId) {
        Attendee attendee = JsWorkspace.attendee(presence, attendeeId);
        return attendee == null ? Js.undefined() : JsWorkspace.out(latest.remote(attendee));
    }

    /** Returns the values of all other attendees that are connected. */
    @JSExport
    public JSObject others() {
        List<JsonValue> others = new ArrayList<>();
        for (Attendee attendee : presence.attendees()) {
            if (attendee.status() == Attendee.Status.CONNECTED
                    && latest.remote(attendee) instanceof Reading.Decoded<JsonValue> value) {
                ServiceAudience.Member member = audience.member(attendee.clientId());
                others.add(Plain.object().put("id", attendee.id())
                        .put("name", member == null ? attendee.id() : member.name())
                        .put("value", value.value()).build());
            }
        }
        return Js.array(others);
    }
}
