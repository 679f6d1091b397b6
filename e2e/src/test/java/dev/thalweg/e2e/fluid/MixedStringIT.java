package dev.thalweg.e2e.fluid;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.dds.string.SharedString;
import dev.thalweg.dds.string.Side;
import dev.thalweg.dds.string.StringEvent;
import dev.thalweg.e2e.support.Seeds;
import dev.thalweg.e2e.support.StockClient;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.jvm.JvmPlatform;
import dev.thalweg.server.ServerOptions;
import dev.thalweg.server.ThalwegServer;
import dev.thalweg.server.storage.internal.MemoryStore;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Random runs in which Thalweg's and Fluid's clients edit a SharedString; see {@link MixedRuns}. */
@Tag("interop")
class MixedStringIT {
    @Test
    @Timeout(3600)
    @Tag("random")
    void allClientsEndEqual() throws Exception {
        MixedRuns.assertAllEndEqual("strings", IntStream.rangeClosed(1, Seeds.scaled(2)),
                (seed, random) -> new StringSubject(seed, random, "abcdefghijkl"));
    }

    @Test
    void fluidReadsEditsThatAListenerMakesDuringItsBatch() throws Exception {
        try (ThalwegServer server = ThalwegServer.start(ServerOptions.DEFAULT.withAddress("127.0.0.1", 0),
                new MemoryStore());
                StockClient stock = StockClient.start(server.port(), "string-listener");
                JvmPlatform machine = new JvmPlatform()) {
            var subject = new StringSubject(0, new SplittableRandom(0), "ab");
            var ada = new JavaMember<>(machine, "http://127.0.0.1:" + server.port(), subject, true);
            var ben = new StockMember<>(stock, "ben", subject, true);
            ben.open(ada.create(), 0);
            ada.resume();
            ben.resume();
            ada.use(container -> {
                SharedString string = StringSubject.string(container);
                string.subscribe(event -> {
                    if (event instanceof StringEvent.SequenceDelta delta && !delta.local()) {
                        string.insertText(string.getText().indexOf('b'), "!");
                    }
                });
            });

            ben.edit(Stream.of("X", "Y", "Z").map(text -> new StringTurns.Edit("insert", 0, Side.BEFORE, 0,
                    Side.BEFORE, text, "", JsonObject.EMPTY)).toList());
            ben.resume();
            ada.state(ben.sequenceNumber());
            ada.resume();

            JsonObject his = (JsonObject) ben.state(ada.sequenceNumber());
            assertThat(
                    his.array("units").values().stream().map(unit -> ((JsonString) ((JsonArray) unit).get(0)).value())
                            .collect(Collectors.joining()))
                    .isEqualTo("ZYXa!!!b");
            assertThat(ada.state(0)).isEqualTo(his);
            assertThat(ada.log).as("an empty group").anyMatch(message -> message.toString().contains(":[]"));
        }
    }
}
