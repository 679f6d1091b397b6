package dev.thalweg.replication;

import dev.thalweg.bytes.Utf8;
import dev.thalweg.platform.Subscription;
import dev.thalweg.replication.internal.Subscribers;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Queue;

/**
 * Shares one {@link Messenger} among several users by topic, for example a key-value store and some entities. Topics
 * have the same names on all nodes. Messages on a topic without a local user are dropped.
 */
public final class Topics {
    /** The maximum length of a topic name in UTF-8 bytes. */
    public static final int MAX_NAME = 255;

    private final Messenger carrier;
    private final Map<String, Subscribers<Messenger.Listener>> byName = new HashMap<>();
    private final Subscribers<TopicListener> forOthers = new Subscribers<>();

    /** Receives the messages of many topics. */
    @FunctionalInterface
    public interface TopicListener {
        /** Called for each message. */
        void received(String topic, String node, byte[] message);
    }

    /**
     * Creates topics.
     *
     * @param carrier must have no other listeners
     */
    public Topics(Messenger carrier) {
        this.carrier = carrier;
        // The subscription is never cancelled: it lasts as long as the carrier.
        Subscription _ = carrier.listen(this::received);
    }

    /** Returns the name of this node. */
    public String self() {
        return carrier.self();
    }

    /**
     * Returns a messenger that sends and receives only messages of a topic.
     *
     * @param name 1 to {@value #MAX_NAME} bytes in UTF-8. It is prepended to every message together with a length byte
     */
    public Messenger topic(String name) {
        byte[] encoded = Utf8.encode(name);
        if (encoded.length == 0 || encoded.length > MAX_NAME) {
            throw new IllegalArgumentException(
                    "a topic name must have 1 to " + MAX_NAME + " bytes, " + name + " has " + encoded.length);
        }
        return new Messenger() {
            @Override
            public String self() {
                return carrier.self();
            }

            @Override
            public void send(String node, byte[] message) {
                byte[] whole = new byte[1 + encoded.length + message.length];
                whole[0] = (byte) encoded.length;
                System.arraycopy(encoded, 0, whole, 1, encoded.length);
                System.arraycopy(message, 0, whole, 1 + encoded.length, message.length);
                carrier.send(node, whole);
            }

            @Override
            public Subscription listen(Listener listener) {
                Subscribers<Messenger.Listener> listeners = byName.computeIfAbsent(name, any -> new Subscribers<>());
                Subscription subscription = listeners.add(listener);
                return () -> {
                    subscription.cancel();
                    if (listeners.isEmpty()) {
                        byName.remove(name, listeners);
                    }
                };
            }
        };
    }

    /** Adds a listener for all topics that have no listener of their own. */
    public Subscription listenToOthers(TopicListener listener) {
        return forOthers.add(listener);
    }

    private void received(String node, byte[] message) {
        int length = message.length == 0 ? 0 : message[0] & 0xFF;
        if (length == 0 || message.length <= length) {
            return;
        }
        byte[] name = new byte[length];
        System.arraycopy(message, 1, name, 0, length);
        String topic = Utf8.decode(name);
        Subscribers<Messenger.Listener> listeners = byName.get(topic);
        byte[] rest = new byte[message.length - 1 - length];
        System.arraycopy(message, 1 + length, rest, 0, rest.length);
        Queue<Runnable> calls = new ArrayDeque<>();
        if (listeners == null) {
            forOthers.queue(calls, listener -> listener.received(topic, node, rest));
        } else {
            listeners.queue(calls, listener -> listener.received(node, rest));
        }
        Subscribers.run(calls);
    }
}
