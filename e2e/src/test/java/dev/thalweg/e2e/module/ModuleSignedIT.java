package dev.thalweg.e2e.module;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Page;
import dev.thalweg.byzantine.ByzantineLimits;
import dev.thalweg.byzantine.Delivery;
import dev.thalweg.byzantine.EquivocationProof;
import dev.thalweg.byzantine.SignedEntry;
import dev.thalweg.byzantine.SignedReplica;
import dev.thalweg.byzantine.internal.SignedTables;
import dev.thalweg.e2e.support.TestBrowser;
import dev.thalweg.eventgraph.TableDocument;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.InsecureTokenProvider;
import dev.thalweg.jvm.JvmPlatform;
import dev.thalweg.jvm.signing.JvmSignatures;
import dev.thalweg.jvm.signing.JvmSigner;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.sync.SignedPeer;
import dev.thalweg.sync.SyncClient;
import dev.thalweg.sync.SyncLimits;
import dev.thalweg.sync.internal.HttpSyncTransport;
import dev.thalweg.testkit.process.ProcessCommand;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Signed documents in Node.js and in a browser, together with a Java client. */
@Tag("interop")
class ModuleSignedIT {
    private static final Path ROOT = Path.of(System.getProperty("thalweg.root"));
    private static final String OPEN = """
            async (url) => {
                const { InsecureTokenProvider, openSignedText } = await import("/module/thalweg-local.js");
                const options = { url, tokenProvider: new InsecureTokenProvider("12345", "Ada"), store: "signed" };
                Object.assign(globalThis, await openSignedText("tabs-signed", options));
                session.disconnect();
                return replica.author;
            }""";

    @RegisterExtension
    final TestBrowser browser = new TestBrowser();

    private static void exchange(JvmPlatform machine, SignedPeer peer, SyncClient<?> client) throws Exception {
        CompletableFuture<Object> done = new CompletableFuture<>();
        Outcome<SyncClient.SyncReport> outcome = new Outcome<>() {
            @Override
            public void succeeded(SyncClient.SyncReport report) {
                done.complete(report);
            }

            @Override
            public void failed(Failure failure) {
                done.completeExceptionally(new AssertionError(failure));
            }
        };
        var unused = machine.run(() -> peer.commit(Outcome.then(outcome, entries -> client.sync(outcome))));
        done.get(60, TimeUnit.SECONDS);
    }

    private static TableDocument tables(SignedReplica replica) {
        return ((SignedTables) replica.document()).tables();
    }

    @Test
    void javaAndNodeVerifyEachOther(@TempDir Path folder) throws Exception {
        String url = browser.server().address("");
        String name = "votes-" + folder.toString().replaceAll("\\W", "");
        JvmSigner signer = JvmSigner.generate();
        String author = SignedReplica.agent(signer);
        SignedReplica replica = new SignedReplica(name, signer, JvmSignatures.VERIFIER, JvmSignatures.HASHING,
                new SignedTables(author), ByzantineLimits.DEFAULT);
        tables(replica).insert("votes", "java", JsonObject.of("for", JsonValue.of("tea")));
        SignedPeer peer = new SignedPeer(replica, new SignedPeer.Listener() {
            @Override
            public void delivered(SignedEntry entry, Delivery delivery) {}

            @Override
            public void proved(EquivocationProof proof) {}
        });
        try (JvmPlatform machine = new JvmPlatform()) {
            InsecureTokenProvider tokens = new InsecureTokenProvider("12345", "Ada");
            SyncClient<?> client = new SyncClient<>(peer,
                    new HttpSyncTransport(machine.platform().http(), url, () -> tokens.sign("tinylicious", name)),
                    SyncLimits.DEFAULT, items -> {});
            exchange(machine, peer, client);
            assertThat(ProcessCommand.of("node", "e2e/module/signed.mjs", "web/target/module/thalweg-local.js", url,
                    folder.toString(), author).folder(ROOT).run().lines())
                    .containsExactly("replicas", "test keys", "stored", "devices", "service");
            exchange(machine, peer, client);
        }
        assertThat(tables(replica).rows("votes")).containsOnlyKeys("java", "node", "twin 0", "twin 1");
        assertThat(tables(replica).row("votes", "node")).isEqualTo(
                JsonObject.of("for", JsonValue.of(tables(replica).insertedBy("votes", "node").agent())));
        assertThat(replica.proofs()).hasSize(1);
    }

    @Test
    void tabsShareADatabase() {
        String url = browser.server().address("");
        Page first = browser.builtPage("/module/package.json", new Browser.NewContextOptions());
        Page second = browser.beside(first);
        first.evaluate(OPEN, url);
        Object author = second.evaluate(OPEN, url);
        second.evaluate("() => { text.insert(0, 'offline'); return session.close(); }");
        first.waitForFunction("() => text.text === 'offline' && session.dirty");
        assertThat(first.evaluate("() => text.blame(0, 7)[0].author")).isEqualTo(author);
        first.evaluate("() => { session.connect(); return session.synced(); }");
        Page elsewhere = browser.builtPage("/module/package.json", new Browser.NewContextOptions());
        elsewhere.evaluate(OPEN, url);
        assertThat(elsewhere.evaluate("() => text.text")).isEqualTo("offline");
    }
}
