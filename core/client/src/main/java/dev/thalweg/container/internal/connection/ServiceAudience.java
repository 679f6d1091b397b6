package dev.thalweg.container.internal.connection;

import dev.thalweg.container.Audience;
import dev.thalweg.container.Container;
import dev.thalweg.container.ContainerEvent;
import dev.thalweg.dds.Listener;
import dev.thalweg.dds.internal.Listeners;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.platform.Subscription;
import dev.thalweg.protocol.Client;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The users who are connected to a document, with all their connections. Non-interactive clients such as summarizers
 * are excluded; {@link Audience} contains all clients. The same as Fluid's IServiceAudience.
 */
public final class ServiceAudience {
    private final Container container;
    private final Map<String, Member> members = new LinkedHashMap<>();
    private final Listeners<Event> listeners = new Listeners<>();
    private final Subscription subscription;

    /**
     * A connected user.
     *
     * @param userId      the user's {@code id} in the token
     * @param user        the user's data in the token, for example a {@code name}
     * @param connections the user's connections in the order in which they were added, at least one
     */
    public record Member(String userId, JsonObject user, List<Connection> connections) {
        public Member {
            connections = List.copyOf(connections);
        }

        /** Returns the user's name, or the id if the token contains no name. */
        public String name() {
            return user.get("name") instanceof JsonString name ? name.value() : userId;
        }
    }

    /**
     * A connection of a member.
     *
     * @param client its mode, description and permissions
     */
    public record Connection(String clientId, Client client) {}

    /** A change of the audience. */
    public sealed interface Event {
        /** A user has a new connection, which may be the first one. */
        record MemberAdded(String clientId, Member member) implements Event {}

        /**
         * A user has lost a connection.
         *
         * @param member the user without the connection; if there are no others, the user has left
         */
        record MemberRemoved(String clientId, Member member) implements Event {}
    }

    private ServiceAudience(Container container) {
        this.container = container;
        container.audience().members().forEach((clientId, client) -> {
            if (client.interactive()) {
                add(clientId, client);
            }
        });
        this.subscription = container.subscribe(this::on);
    }

    /** Returns the audience of a container, which is updated until {@link #dispose}. */
    public static ServiceAudience of(Container container) {
        return new ServiceAudience(container);
    }

    /** Returns a copy of the members by user id, in the order in which they were added. */
    public Map<String, Member> members() {
        return new LinkedHashMap<>(members);
    }

    /** Returns the member to whom a connection belongs, or null if there is no such connection. */
    public @Nullable Member member(String clientId) {
        for (Member member : members.values()) {
            for (Connection connection : member.connections()) {
                if (connection.clientId().equals(clientId)) {
                    return member;
                }
            }
        }
        return null;
    }

    /** Returns the member to which this client belongs, or null if it is not connected. */
    public @Nullable Member myself() {
        String clientId = container.clientId();
        Client client = clientId == null ? null : container.audience().member(clientId);
        return client == null ? null : members.get(client.userId());
    }

    /** Adds a listener for changes until the returned subscription is cancelled. */
    public Subscription subscribe(Listener<? super Event> listener) {
        return listeners.add(listener);
    }

    /** Stops the updates. */
    public void dispose() {
        subscription.cancel();
    }

    private void on(ContainerEvent event) {
        if (event instanceof ContainerEvent.AudienceChanged changed && changed.client().interactive()) {
            if (changed.present()) {
                listeners.tell(new Event.MemberAdded(changed.clientId(), add(changed.clientId(), changed.client())));
            } else {
                remove(changed.clientId(), changed.client());
            }
        }
    }

    private Member add(String clientId, Client client) {
        Member known = members.get(client.userId());
        List<Connection> connections = new ArrayList<>(known == null ? List.of() : known.connections());
        connections.add(new Connection(clientId, client));
        Member member = new Member(client.userId(), client.user(), connections);
        members.put(client.userId(), member);
        return member;
    }

    private void remove(String clientId, Client client) {
        Member known = members.get(client.userId());
        if (known == null) {
            return;
        }
        List<Connection> left = new ArrayList<>();
        for (Connection connection : known.connections()) {
            if (!connection.clientId().equals(clientId)) {
                left.add(connection);
            }
        }
        if (left.size() == known.connections().size()) {
            return;
        }
        Member member = new Member(known.userId(), known.user(), left);
        if (left.isEmpty()) {
            members.remove(client.userId());
        } else {
            members.put(client.userId(), member);
        }
        listeners.tell(new Event.MemberRemoved(clientId, member));
    }
}
