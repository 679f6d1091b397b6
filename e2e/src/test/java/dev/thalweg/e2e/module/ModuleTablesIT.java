package dev.thalweg.e2e.module;

import static dev.thalweg.testkit.async.Futures.get;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Page;
import dev.thalweg.e2e.support.TestBrowser;
import dev.thalweg.jvm.InsecureTokenProvider;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.Tables;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.jvm.TypedList;
import dev.thalweg.schema.Codec;
import dev.thalweg.schema.Codecs;
import dev.thalweg.schema.Field;
import dev.thalweg.schema.Reading;
import dev.thalweg.testkit.process.ProcessCommand;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Local-first tables and lists in Node.js and in a browser, together with a Java client. */
@Tag("interop")
class ModuleTablesIT {
    private static final Path ROOT = Path.of(System.getProperty("thalweg.root"));
    private static final Codec<Tool> TOOL = Codecs.object(Field.of("place", Codecs.STRING, Tool::place),
            Field.of("count", Codecs.integer(0, 9), Tool::count), Tool::new);
    private static final String OPEN = """
            async (url) => {
                const { InsecureTokenProvider, openList, openTables } = await import("/module/thalweg-local.js");
                const options = { url, tokenProvider: new InsecureTokenProvider("12345", "Ada"), store: "sheds" };
                globalThis.shed = await openTables("tabs-shed", options);
                globalThis.round = await openList("tabs-round", options);
            }""";

    @RegisterExtension
    final TestBrowser browser = new TestBrowser();

    private record Tool(String place, int count) {}

    private ThalwegClient client() {
        return ThalwegClient.at(browser.server().address(""), new InsecureTokenProvider("12345", "Ada"));
    }

    private static List<String> elements(SharedDocument<TypedList<String>> document) {
        return document.read(list -> list.toList().stream().map(each -> each.orElse("?")).toList());
    }

    @Test
    void javaAndNodeEditTheSameDocuments(@TempDir Path folder) throws Exception {
        String suffix = "-" + folder.toString().replaceAll("\\W", "");
        try (ThalwegClient client = client()) {
            SharedDocument<Tables> shed = get(client.openTables("shed" + suffix));
            SharedDocument<TypedList<String>> round = get(client.openList("round" + suffix, Codecs.STRING));
            shed.edit(tables -> tables.table("tools", TOOL).upsert("saw", new Tool("wall", 1)));
            round.edit(list -> List.of("gate", "levee").forEach(stop -> list.insert(0, stop)));
            get(shed.synced());
            get(round.synced());
            shed.disconnect();
            shed.edit(tables -> tables.table("tools", TOOL).update("saw", saw -> new Tool("bench", saw.count())));

            assertThat(ProcessCommand.of("node", "e2e/module/tables.mjs", "web/target/module/thalweg-local.js",
                    browser.server().address(""), folder.toString()).folder(ROOT).run().lines())
                    .containsExactly("tables", "list", "stored tables", "stored list");
            shed.connect();
            get(shed.synced());
            get(round.synced());
            assertThat(shed.<Reading<Tool>>read(tables -> tables.table("tools", TOOL).get("saw")))
                    .isEqualTo(new Reading.Decoded<>(new Tool("bench", 2)));
            assertThat(elements(round)).containsExactly("ford", "dike", "gate");
        }
    }

    @Test
    void tabsShareADatabaseAndTheLastEditsOfAPageAreNotLost() throws Exception {
        String url = browser.server().address("");
        Page first = browser.builtPage("/module/package.json", new Browser.NewContextOptions());
        Page second = browser.beside(first);
        for (Page page : List.of(first, second)) {
            page.evaluate(OPEN, url);
            page.evaluate("() => [shed, round].forEach(({ session }) => session.disconnect())");
        }
        second.evaluate("() => shed.tables.table('tools').upsert('saw', { place: 'wall', count: 1 })");
        first.waitForFunction("() => shed.tables.table('tools').get('saw')?.count === 1 && shed.session.dirty");
        second.evaluate("() => addEventListener('pagehide', () => round.list.insert(0, 'ford'))");
        second.reload();
        first.waitForFunction("() => round.list.length === 1");
        first.evaluate("() => Promise.all([shed, round].map(({ session }) => (session.connect(), session.synced())))");
        try (ThalwegClient client = client()) {
            assertThat(get(client.openTables("tabs-shed")).<List<String>>read(all -> all.table("tools", TOOL).ids()))
                    .containsExactly("saw");
            assertThat(elements(get(client.openList("tabs-round", Codecs.STRING)))).containsExactly("ford");
        }
    }
}
