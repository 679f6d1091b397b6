package dev.thalweg.web.module.internal;

import dev.thalweg.container.internal.connection.ServiceAudience;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.presence.internal.Attendee;
import dev.thalweg.presence.internal.Presence;
import dev.thalweg.presence.internal.PresenceEvent;
import dev.thalweg.presence.internal.Workspace;
import dev.thalweg.web.module.internal.js.Js;
import dev.thalweg.web.module.internal.js.JsListeners;
import dev.thalweg.web.module.internal.js.Plain;
import java.util.ArrayList;
import java.util.List;
import org.teavm.jso.JSClass;
import org.teavm.jso.JSExport;
import org.teavm.jso.JSObject;
import org.teavm.jso.JSProperty;

/** The JavaScript class {@code Presence}: the attendees of a document and their ephemeral values. */
@JSClass(name = "Presence")
public final class JsPresence {
    private final Presence presence;
    private final ServiceAudience audience;
    private final JsListeners listeners = new JsListeners();

    JsPresence(Presence presence, ServiceAudience audience) {
        this.presence = presence;
        this.audience = audience;
    }

    @JSExport
    @JSProperty
    public String getMyself() {
        return presence.myself();
    }

    @JSExport
    public JSObject attendees() {
        List<JsonValue> attendees = new ArrayList<>();
        for (Attendee attendee : presence.attendees()) {
            attendees.add(describe(attendee));
        }
        return Js.array(attendees);
    }

    @JSExport
    public Object workspace(JSObject name) {
        return group(Js.text(name, "name"));
    }

    private JsWorkspace group(String name) {
        return new JsWorkspace(presence, audience, presence.workspace(name));
    }

    /** Returns a value of the workspace that {@code SharedDocument.presence} of Java clients uses, too. */
    @JSExport
    public Object latest(JSObject name, JSObject ttlMillis) {
        return group(Workspace.DOCUMENT).latest(name, ttlMillis);
    }

    @JSExport
    public void dispose() {
        presence.dispose();
    }

    /**
     * Registers a listener.
     *
     * @return a function that removes it
     */
    @JSExport
    public JSObject on(JSObject event, JSObject listener) {
        return listeners.add(event, listener,
                target -> presence.subscribe(happened -> target.dispatch(switch (happened) {
                    case PresenceEvent.AttendeeConnected connected -> Plain.event("attendeeConnected")
                            .put("attendee", describe(connected.attendee())).build();
                    case PresenceEvent.AttendeeDisconnected disconnected -> Plain.event("attendeeDisconnected")
                            .put("attendee", describe(disconnected.attendee())).build();
                    case PresenceEvent.AttendeeForgotten forgotten -> Plain.event("attendeeForgotten")
                            .put("attendee", describe(forgotten.attendee())).build();
                    case PresenceEvent.ValueChanged changed -> Plain.event("valueChanged")
                            .put("attendee", describe(changed.attendee())).put("workspace", changed.workspace())
                            .put("name", changed.name()).put("key", changed.key()).build();
                })));
    }

    /** Removes a listener that was added with {@link #on}. */
    @JSExport
    public void off(JSObject event, JSObject listener) {
        listeners.remove(event, listener);
    }

    private static JsonObject describe(Attendee attendee) {
        return Plain.object().put("id", attendee.id()).put("clientId", attendee.clientId())
                .put("connected", attendee.status() == Attendee.Status.CONNECTED).build();
    }
}
