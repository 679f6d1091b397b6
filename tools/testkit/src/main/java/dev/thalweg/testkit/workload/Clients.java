package dev.thalweg.testkit.workload;

import dev.thalweg.dds.ChannelType;
import dev.thalweg.dds.Roster;
import dev.thalweg.dds.SharedObject;
import dev.thalweg.dds.internal.ChannelDriver;
import dev.thalweg.dds.internal.ChannelOperation;
import dev.thalweg.dds.internal.OperationContext;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.testkit.OpenHost;
import java.util.ArrayDeque;
import java.util.List;
import java.util.function.Function;

/**
 * Clients with one channel each, and a service that sequences their operations. Every operation is sent as JSON text,
 * which each other client parses.
 *
 * @param <C> the handle
 */
public final class Clients<C extends SharedObject<?, ?>> implements Roster {
    private record Sent(int client, int reference, JsonValue contents, ChannelOperation operation) {}

    private static final List<String> NAMES = List.of("one", "two", "three", "four");

    private final List<String> names;
    private final List<C> channels;
    private final ArrayDeque<Sent> queue = new ArrayDeque<>();
    private final ArrayDeque<Runnable> later = new ArrayDeque<>();
    private int sequenceNumber;

    /** Creates two connected channels of a type. */
    public Clients(ChannelType<C> type) {
        this(type, 2);
    }

    /** Creates up to four connected channels of a type. */
    public Clients(ChannelType<C> type, int count) {
        this(count, name -> type.create("channel", name));
    }

    /** Connects up to four channels, which a function makes from the names of their clients. */
    Clients(int count, Function<String, C> open) {
        names = NAMES.subList(0, count);
        channels = names.stream().map(open).toList();
        for (int i = 0; i < channels.size(); i++) {
            ChannelDriver.of(channels.get(i)).bind(new Client(i));
            channels.get(i).connectionChanged(true, NAMES.get(i));
        }
    }

    /** Returns the channel of a client, from 0. */
    public C channel(int client) {
        return channels.get(client);
    }

    List<C> channels() {
        return channels;
    }

    /** Sequences and delivers all operations, and those that they cause. */
    public void deliver() {
        for (Sent sent = queue.pollFirst(); sent != null; sent = queue.pollFirst()) {
            OperationContext context = new OperationContext(++sequenceNumber, sent.reference(), sent.reference(),
                    NAMES.get(sent.client()), this);
            String text = sent.contents().toJson();
            try {
                for (int i = 0; i < channels.size(); i++) {
                    if (i == sent.client()) {
                        ChannelDriver.of(channels.get(i)).process(sent.contents(), context, sent.operation());
                    } else {
                        ChannelDriver.of(channels.get(i)).process(JsonValue.parse(text), context, null);
                    }
                }
            } catch (ProtocolException e) {
                throw new IllegalStateException("cannot decode " + text, e);
            }
            for (Runnable work = later.pollFirst(); work != null; work = later.pollFirst()) {
                work.run();
            }
        }
    }

    @Override
    public List<String> clientIds() {
        return names;
    }

    @Override
    public int joinedAt(String clientId) {
        return names.contains(clientId) ? 0 : -1;
    }

    private final class Client extends OpenHost {
        private final int number;

        Client(int number) {
            this.number = number;
        }

        @Override
        public void submit(JsonValue contents, ChannelOperation operation) {
            queue.addLast(new Sent(number, sequenceNumber, contents, operation));
        }

        @Override
        public int reference() {
            return sequenceNumber;
        }

        @Override
        public String clientId() {
            return NAMES.get(number);
        }

        @Override
        public Roster roster() {
            return Clients.this;
        }

        @Override
        public void afterMessage(Runnable work) {
            later.addLast(work);
        }
    }
}
