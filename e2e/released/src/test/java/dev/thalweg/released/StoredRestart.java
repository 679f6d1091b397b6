package dev.thalweg.released;

import static java.util.concurrent.TimeUnit.SECONDS;

import dev.thalweg.json.CompactJson;
import dev.thalweg.json.JsonLimits;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.jvm.JvmPlatform;
import dev.thalweg.jvm.journal.QueuedJournal;
import dev.thalweg.platform.Subscription;
import dev.thalweg.replication.Membership;
import dev.thalweg.replication.Messenger;
import dev.thalweg.replication.eventsourcing.EntityOptions;
import dev.thalweg.replication.eventsourcing.ReplicatedEntity;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;

/** Restarts the node "north" of an entity. The node "south" is played with messages that a release has sent. */
final class StoredRestart implements Messenger {
    private static final long LIMIT_SECONDS = 60;

    private final JvmPlatform platform;
    private final JsonObject recordedAnswer;
    private final CompletableFuture<JsonObject> ownAnswer = new CompletableFuture<>();
    private Listener listener = (node, message) -> {};

    private StoredRestart(JvmPlatform platform, JsonObject recordedAnswer) {
        this.platform = platform;
        this.recordedAnswer = recordedAnswer;
    }

    /** Returns the node's answer to the recorded question, and its state and events after one further command. */
    static JsonValue read(Path folder, JsonObject entry, Path directory) throws Exception {
        byte[] question = Files.readAllBytes(folder.resolve("question.bin"));
        try (JvmPlatform platform = new JvmPlatform();
                QueuedJournal journal = new QueuedJournal(
                        Release.files(Release.copy(folder.resolve("journal"), directory)), platform.executor())) {
            var south = new StoredRestart(platform, decode(Files.readAllBytes(folder.resolve("answer.bin"))));
            var parameters = new ReplicatedEntity.Parameters(entry.string("id"), south,
                    Membership.of(entry.array("nodes").strings()), platform.platform().timers(),
                    platform.platform().ids(), journal, EntityOptions.DEFAULT,
                    (source, what) -> south.ownAnswer.completeExceptionally(new AssertionError(source + ": " + what)));
            var north = platform.<ReplicatedEntity<Integer, Integer, Integer>>ask(
                    opened -> ReplicatedEntity.open(new StoredJournal.Sum(), parameters, opened))
                    .get(LIMIT_SECONDS, SECONDS);
            south.deliver(question);
            JsonObject answer = south.ownAnswer.get(LIMIT_SECONDS, SECONDS);
            int state = platform.<Integer>ask(done -> north.command(1000, done)).get(LIMIT_SECONDS, SECONDS);
            return platform.<JsonValue>call(() -> {
                JsonValue read = JsonObject.builder().put("started", answer.require("started"))
                        .put("received", answer.require("received")).put("state", state)
                        .put("seen", north.seen().value()).build();
                north.close();
                return read;
            }).get(LIMIT_SECONDS, SECONDS);
        }
    }

    private static JsonObject decode(byte[] message) {
        try {
            return (JsonObject) CompactJson.decode(message, JsonLimits.DEFAULT);
        } catch (ProtocolException e) {
            throw new AssertionError(e);
        }
    }

    private void deliver(byte[] message) {
        platform.executor().execute(() -> listener.received("south", message));
    }

    @Override
    public String self() {
        return "north";
    }

    @Override
    public void send(String node, byte[] message) {
        JsonObject json = decode(message);
        JsonValue start = json.get("start");
        if (start != null) {
            // Each start has another random id, which the answer repeats.
            deliver(CompactJson.encode(recordedAnswer.with("started", start)));
        } else if (json.has("started")) {
            ownAnswer.complete(json);
        }
    }

    @Override
    public Subscription listen(Listener receiver) {
        listener = receiver;
        return () -> {};
    }
}
