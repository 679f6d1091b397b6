package dev.thalweg.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.thalweg.container.ContainerServices;
import dev.thalweg.driver.ConnectionRequest;
import dev.thalweg.driver.DeltaConnection;
import dev.thalweg.driver.DeltaListener;
import dev.thalweg.driver.ServiceEndpoint;
import dev.thalweg.driver.SocketIoServiceFactory;
import dev.thalweg.json.RawJson;
import dev.thalweg.jvm.InsecureTokenProvider;
import dev.thalweg.jvm.JvmPlatform;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.platform.Failure;
import dev.thalweg.protocol.Connected;
import dev.thalweg.protocol.ConnectionMode;
import dev.thalweg.protocol.DocumentMessage;
import dev.thalweg.protocol.MessageType;
import dev.thalweg.protocol.Nack;
import dev.thalweg.protocol.SequencedMessage;
import dev.thalweg.protocol.Signal;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** A batch that several clients send without having seen it sequenced, as those with copies of a store can. */
final class RepeatedBatch implements AutoCloseable {
    private static final String DOCUMENT = "repeated";
    private static final Duration LIMIT = Duration.ofSeconds(90);
    private static final InsecureTokenProvider TOKENS = new InsecureTokenProvider("12345", "Ada");

    private final JvmPlatform platform = new JvmPlatform();
    private int reference;

    /** Sends the batch for the first time. Its sender stays connected, and keeps the minimum below it. */
    void send(String address) throws Exception {
        try (ThalwegClient client = ThalwegClient.at(address, TOKENS)) {
            client.open(DOCUMENT).get(LIMIT.toSeconds(), TimeUnit.SECONDS);
        }
        assertThat(answer(address)).isEqualTo("sequenced");
    }

    /** Sends it again on a new connection, with the same reference sequence number. */
    void assertRejected(String address) {
        assertThat(answer(address)).matches("409 The batch was sequenced at .*|400 Refseq \\d+ < \\d+");
    }

    /* A node refuses connections while a document moves. */
    private String answer(String address) {
        return await().atMost(LIMIT).until(() -> {
            Sender sender = new Sender();
            platform.run(() -> sender.connect(address)).join();
            return sender.answer.get();
        }, answer -> !answer.isEmpty());
    }

    @Override
    public void close() {
        platform.close();
    }

    private final class Sender implements DeltaListener {
        /** Empty if the connection has ended. */
        final CompletableFuture<String> answer = new CompletableFuture<>();
        private @Nullable DeltaConnection connection;
        private String clientId = "";

        void connect(String address) {
            connection = new SocketIoServiceFactory(platform.platform(),
                    ServiceEndpoint.at(address, ServiceEndpoint.DEVELOPMENT_TENANT), TOKENS).open(DOCUMENT)
                    .connect(new ConnectionRequest(ContainerServices.WRITER, ConnectionMode.WRITE, false), this);
        }

        @Override
        public void connected(Connected connected) {
            clientId = connected.clientId();
            operations(connected.initialMessages());
        }

        @Override
        public void operations(List<SequencedMessage> messages) {
            for (SequencedMessage message : messages) {
                RawJson data = message.data();
                if (message.type() == MessageType.JOIN && data != null && data.text().contains(clientId)) {
                    reference = reference == 0 ? message.sequenceNumber() : reference;
                    Objects.requireNonNull(connection).submit(List.of(new DocumentMessage(1, reference, MessageType.OP,
                            new RawJson("{\"type\":\"groupedBatch\",\"contents\":[]}"),
                            new RawJson("{\"batchId\":\"laptop_[1]\"}"), null)));
                } else if (clientId.equals(message.clientId())) {
                    answer.complete("sequenced");
                }
            }
        }

        @Override
        public void nacked(List<Nack> nacks) {
            answer.complete(nacks.get(0).code() + " " + nacks.get(0).message());
        }

        @Override
        public void signalled(Signal signal) {}

        @Override
        public void disconnected(Failure failure) {
            answer.complete("");
        }
    }
}
