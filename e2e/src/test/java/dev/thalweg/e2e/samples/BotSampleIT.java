package dev.thalweg.e2e.samples;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.dds.ormap.SharedOrMap;
import dev.thalweg.e2e.support.DemoPage;
import dev.thalweg.e2e.support.JvmReplica;
import dev.thalweg.e2e.support.Samples;
import dev.thalweg.e2e.support.TestBrowser;
import dev.thalweg.json.JsonValue;
import dev.thalweg.testkit.process.ChildProcess;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The sample bot, which corrects values in the document of a demo page. */
@Tag("interop")
class BotSampleIT {
    @RegisterExtension
    final TestBrowser browser = new TestBrowser();

    @Test
    void theBotCorrectsTheDocument() throws Exception {
        DemoPage demo = browser.open("target=wasm-gc", "");
        demo.converges();
        String address = demo.page().url();
        try (JvmReplica ada = JvmReplica.open(browser.server(), demo.documentId(), "Ada")) {
            ada.edit(document -> document.object("map", SharedMap.TYPE).set("mill-race", JsonValue.of(400)));
            try (ChildProcess bot = Samples.run("bot", List.of(address))) {
                assertThat(bot.awaitLine("looking after ")).isEqualTo(demo.documentId());
                assertThat(bot.awaitLine("mill-race")).isEqualTo(" showed 400, now 100");
                demo.pick("map");
                demo.converges(Map.of("mill-race", "100"));

                ada.edit(document -> {
                    document.object("map", SharedMap.TYPE).set("low-ford", JsonValue.of(-3));
                    document.object("map", SharedMap.TYPE).set("hat", JsonValue.of("somebody's"));
                    document.object("or-map", SharedOrMap.TALLY).increment("wash-fill", -1000);
                });
                bot.awaitLine("low-ford showed -3, now 0");
                bot.awaitLine("hat is no gauge, removed");
                demo.converges(Map.of("low-ford", "0"));
                demo.pick("or-map");
                demo.converges(Map.of("wash-fill", "0"));
            }
        }
    }

    @Test
    void printsItsUsage() throws Exception {
        try (ChildProcess bot = Samples.run("bot", List.of("http://localhost:7070/"))) {
            bot.awaitLine("usage: ");
            assertThat(bot.finish()).isEqualTo(2);
        }
    }
}
