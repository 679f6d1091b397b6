package dev.thalweg.web.module.internal;

import dev.thalweg.container.internal.connection.ServiceAudience;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.web.module.internal.js.Js;
import dev.thalweg.web.module.internal.js.JsListeners;
import dev.thalweg.web.module.internal.js.Plain;
import java.util.ArrayList;
import java.util.List;
import org.teavm.jso.JSClass;
import org.teavm.jso.JSExport;
import org.teavm.jso.JSObject;

/** The JavaScript class {@code Audience}: the users who are connected to a document. */
@JSClass(name = "Audience")
public final class JsAudience {
    private final ServiceAudience audience;
    private final JsListeners listeners = new JsListeners();

    JsAudience(ServiceAudience audience) {
        this.audience = audience;
    }

    @JSExport
    public JSObject members() {
        List<JsonValue> members = new ArrayList<>();
        audience.members().forEach((userId, member) -> members.add(describe(member)));
        return Js.array(members);
    }

    @JSExport
    public JSObject myself() {
        ServiceAudience.Member myself = audience.myself();
        return myself == null ? Js.undefined() : Js.out(describe(myself));
    }

    /**
     * Registers a listener.
     *
     * @return a function that removes it
     */
    @JSExport
    public JSObject on(JSObject event, JSObject listener) {
        return listeners.add(event, listener,
                target -> audience.subscribe(happened -> target.dispatch(switch (happened) {
                    case ServiceAudience.Event.MemberAdded added -> Plain.event("memberAdded")
                            .put("clientId", added.clientId()).put("member", describe(added.member())).build();
                    case ServiceAudience.Event.MemberRemoved removed -> Plain.event("memberRemoved")
                            .put("clientId", removed.clientId()).put("member", describe(removed.member())).build();
                })));
    }

    /** Removes a listener that was added with {@link #on}. */
    @JSExport
    public void off(JSObject event, JSObject listener) {
        listeners.remove(event, listener);
    }

    private static JsonObject describe(ServiceAudience.Member member) {
        List<JsonValue> connections = new ArrayList<>();
        for (ServiceAudience.Connection connection : member.connections()) {
            connections.add(Plain.object().put("id", connection.clientId())
                    .put("mode", connection.client().mode().wireName()).build());
        }
        return Plain.object().put("id", member.userId()).put("name", member.name()).put("user", member.user())
                .put("connections", new JsonArray(connections)).build();
    }
}
