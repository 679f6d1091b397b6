package dev.thalweg.jvm.internal.client;

import dev.thalweg.container.Container;
import dev.thalweg.container.internal.connection.ServiceAudience;
import dev.thalweg.jvm.PresenceValue;
import dev.thalweg.platform.Platform;
import dev.thalweg.platform.Subscription;
import dev.thalweg.presence.internal.Attendee;
import dev.thalweg.presence.internal.Latest;
import dev.thalweg.presence.internal.Presence;
import dev.thalweg.presence.internal.PresenceEvent;
import dev.thalweg.presence.internal.Workspace;
import dev.thalweg.schema.Codec;
import dev.thalweg.schema.Reading;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The presence values of a service document, through all replacements of its container. */
final class ContainerPresence {
    private final AbstractDocument<?> document;
    private final List<Value<?>> values = new ArrayList<>();
    private @Nullable Presence presence;
    private @Nullable ServiceAudience audience;

    ContainerPresence(AbstractDocument<?> document) {
        this.document = document;
    }

    <V> PresenceValue<V> open(String name, Codec<V> codec) {
        Value<V> value = new Value<>(name, codec);
        values.add(value);
        return value;
    }

    /** Called when the document has a new container. */
    void reopen() {
        dispose();
        presence = null;
        values.forEach(Value::open);
    }

    void dispose() {
        if (presence != null) {
            presence.dispose();
        }
    }

    private Presence presence() {
        Presence here = presence;
        if (here == null) {
            Container container = document.serviceDocument("presence");
            Platform platform = document.platform().platform();
            here = Presence.of(container, platform.timers(), platform.ids());
            presence = here;
            audience = ServiceAudience.of(container);
        }
        return here;
    }

    private final class Value<V> extends AbstractPresence<V> {
        private final String name;
        private final Codec<V> codec;
        private Presence all;
        private Latest<V> latest;
        private @Nullable V written;

        Value(String name, Codec<V> codec) {
            super(document);
            this.name = name;
            this.codec = codec;
            all = presence();
            latest = all.workspace(Workspace.DOCUMENT).latest(name, codec);
            listen();
        }

        /** Continues in the presence of a new container. */
        void open() {
            all = presence();
            latest = all.workspace(Workspace.DOCUMENT).latest(name, codec);
            listen();
            V value = written;
            if (value != null) {
                latest.set(value);
            }
            changed();
        }

        private void listen() {
            Subscription _ = all.subscribe(event -> {
                if (!(event instanceof PresenceEvent.ValueChanged value) || value.name().equals(name)) {
                    changed();
                }
            });
        }

        @Override
        void write(V value) {
            latest.set(value);
            written = value;
        }

        @Override
        void erase() {
            latest.clear();
            written = null;
        }

        @Override
        List<Other<V>> remote() {
            List<Other<V>> others = new ArrayList<>();
            for (Attendee attendee : all.attendees()) {
                if (attendee.status() == Attendee.Status.CONNECTED
                        && latest.remote(attendee) instanceof Reading.Decoded<V> value) {
                    others.add(new Other<>(attendee.id(), userOf(attendee), value.value()));
                }
            }
            return others;
        }
    }

    private String userOf(Attendee attendee) {
        ServiceAudience.Member member = audience == null ? null : audience.member(attendee.clientId());
        return member == null ? attendee.id() : member.name();
    }
}
