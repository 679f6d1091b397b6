package dev.thalweg.dds.string;

import dev.thalweg.dds.ChannelType;
import dev.thalweg.dds.Roster;
import dev.thalweg.dds.internal.ChannelDriver;
import dev.thalweg.dds.internal.ChannelHost;
import dev.thalweg.dds.internal.ChannelOperation;
import dev.thalweg.dds.internal.OperationContext;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A sequencer and clients with one string each. Tests decide when messages are sequenced and received. */
final class StringNetwork {
    private record Message(String clientId, int reference, int minimum, @Nullable JsonValue contents) {}

    final List<Client> clients = new ArrayList<>();
    private final List<Message> log = new ArrayList<>();
    private final ChannelType<SharedString> type;
    private int connections;

    final class Client implements ChannelHost {
        final SharedString string;
        final ArrayDeque<ChannelOperation> pending = new ArrayDeque<>();
        final List<String> sent = new ArrayList<>();
        private final ArrayDeque<Message> outgoing = new ArrayDeque<>();
        private String clientId = "c" + connections++;
        private @Nullable StringKernel kernel;
        private int processed;
        private int reported;

        private Client(SharedString string, int processed) {
            this.string = string;
            this.processed = processed;
            this.reported = processed;
            ChannelDriver.of(string).bind(this);
            clients.add(this);
        }

        /** Returns the kernel of a client that was not loaded from a summary. */
        StringKernel kernel() {
            return Objects.requireNonNull(kernel);
        }

        /** Sequences its oldest messages. Without any, it reports its reference sequence number. */
        Client sequence(int count) {
            if (outgoing.isEmpty()) {
                outgoing.add(new Message(clientId, processed, 0, null));
            }
            for (int i = 0; i < count && !outgoing.isEmpty(); i++) {
                Message message = outgoing.removeFirst();
                reported = message.reference();
                int minimum = clients.stream().mapToInt(client -> client.reported).min().orElseThrow();
                log.add(new Message(clientId, reported, minimum, message.contents()));
            }
            return this;
        }

        void receive(int count) {
            for (int i = 0; i < count && processed < log.size(); i++) {
                Message message = log.get(processed++);
                try {
                    if (message.contents() != null) {
                        ChannelDriver.of(string).process(message.contents(),
                                new OperationContext(processed, message.reference(), message.minimum(),
                                        message.clientId()),
                                message.clientId().equals(clientId) ? pending.removeFirst() : null);
                    }
                } catch (ProtocolException e) {
                    throw new AssertionError(e);
                }
            }
        }

        /** Loses the messages that have not been sequenced, and sends them again on a new connection. */
        void reconnect() {
            outgoing.clear();
            receive(Integer.MAX_VALUE);
            clientId = "c" + connections++;
            List<ChannelOperation> again = List.copyOf(pending);
            pending.clear();
            again.forEach(ChannelDriver.of(string)::resubmit);
            string.connectionChanged(true, clientId);
        }

        void rollback() {
            outgoing.removeLast();
            ChannelDriver.of(string).rollback(pending.removeLast());
        }

        /** Adds a client that loads the summary of this one. */
        Client copy() {
            try {
                Client copy = new Client(type.load("s", "r" + connections, ChannelDriver.of(string).summarize()),
                        processed);
                copy.reported = reported;
                return copy;
            } catch (ProtocolException e) {
                throw new AssertionError(e);
            }
        }

        @Override
        public void submit(JsonValue contents, ChannelOperation operation) {
            pending.add(operation);
            sent.add(contents.toJson());
            outgoing.add(new Message(clientId, processed, 0, contents));
        }

        @Override
        public int reference() {
            return processed;
        }

        @Override
        public String clientId() {
            return clientId;
        }

        @Override
        public boolean attached() {
            return true;
        }

        @Override
        public boolean writable() {
            return true;
        }

        @Override
        public void requireWritable() {}

        @Override
        public Roster roster() {
            return Roster.NOBODY;
        }

        @Override
        public void afterMessage(Runnable work) {
            work.run();
        }

        @Override
        public void changed() {}
    }

    StringNetwork(WriteOption... options) {
        type = SharedString.typeWith(options);
    }

    /** Adds a client at the start of the log. Its tree has small nodes, so that short texts have several levels. */
    Client join(WriteOption... options) {
        StringKernel kernel = new StringKernel(4);
        Client client = new Client(new SharedString("s", "r" + connections, kernel, List.of(options)), 0);
        client.kernel = kernel;
        return client;
    }

    /** Sequences all messages, client by client, and delivers them. */
    void settle() {
        clients.forEach(client -> client.sequence(Integer.MAX_VALUE));
        clients.forEach(client -> client.receive(Integer.MAX_VALUE));
    }
}
