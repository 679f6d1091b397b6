package dev.thalweg.container.internal.connection;

import dev.thalweg.container.Audience;
import dev.thalweg.container.ContainerEvent;
import dev.thalweg.protocol.Client;
import dev.thalweg.protocol.Connected;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The audience of a container, which its connection updates. */
public final class AudienceState implements Audience {
    private final Events events;
    private final Map<String, Client> members = new LinkedHashMap<>();

    public AudienceState(Events events) {
        this.events = events;
    }

    @Override
    public Map<String, Client> members() {
        return Collections.unmodifiableMap(members);
    }

    @Override
    public @Nullable Client member(String clientId) {
        return members.get(clientId);
    }

    /** Replaces the members by the initial list of a new connection. */
    void reset(List<Connected.Member> present, String clientId, Client self) {
        Map<String, Client> now = new LinkedHashMap<>();
        for (Connected.Member member : present) {
            now.put(member.clientId(), member.client());
        }
        now.put(clientId, self);
        for (String known : new ArrayList<>(members.keySet())) {
            if (!now.containsKey(known)) {
                remove(known);
            }
        }
        now.forEach(this::add);
    }

    public void add(String clientId, Client client) {
        if (members.put(clientId, client) == null) {
            events.tell(new ContainerEvent.AudienceChanged(clientId, client, true));
        }
    }

    public void remove(String clientId) {
        Client client = members.remove(clientId);
        if (client != null) {
            events.tell(new ContainerEvent.AudienceChanged(clientId, client, false));
        }
    }
}
