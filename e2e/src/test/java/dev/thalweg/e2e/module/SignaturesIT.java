package dev.thalweg.e2e.module;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.byzantine.ByzantineLimits;
import dev.thalweg.byzantine.Delivery;
import dev.thalweg.byzantine.SignedEntry;
import dev.thalweg.byzantine.SignedHeader;
import dev.thalweg.byzantine.SignedReplica;
import dev.thalweg.byzantine.SignedText;
import dev.thalweg.byzantine.internal.EntryJson;
import dev.thalweg.e2e.support.BrowserProgram;
import dev.thalweg.e2e.support.TestBrowser;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.signing.JvmSignatures;
import dev.thalweg.jvm.signing.JvmSigner;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The JVM and the browser verify each other's signatures, and both reject modified entries. */
class SignaturesIT {
    @RegisterExtension
    final TestBrowser browser = new TestBrowser();

    private static <T> Outcome<T> into(List<T> list) {
        return new Outcome<>() {
            @Override
            public void succeeded(T value) {
                list.add(value);
            }

            @Override
            public void failed(Failure failure) {
                throw new AssertionError(failure.message());
            }
        };
    }

    private static SignedReplica replica(JvmSigner signer) {
        return new SignedReplica("doc", signer, JvmSignatures.VERIFIER, JvmSignatures.HASHING,
                new SignedText(SignedReplica.agent(signer)), ByzantineLimits.DEFAULT);
    }

    private static SignedText text(SignedReplica replica) {
        return (SignedText) replica.document();
    }

    private static SignedEntry type(SignedReplica replica, String inserted) {
        text(replica).text().insert(0, inserted);
        List<List<SignedEntry>> entries = new ArrayList<>();
        replica.commit(into(entries));
        return entries.get(0).get(0);
    }

    @ParameterizedTest
    @ValueSource(strings = {"js", "wasm"})
    void jvmAndBrowserVerifyEachOthersEntries(String target) throws Exception {
        SignedReplica here = replica(JvmSigner.generate());
        JvmSigner mallory = JvmSigner.generate();
        SignedEntry honest = type(here, "honest ");
        SignedEntry one = type(replica(mallory), "one story ");
        SignedEntry other = type(replica(mallory), "another ");
        SignedEntry forged = new SignedEntry(new SignedHeader(honest.header(), one.signed().signature()),
                honest.digest(), honest.content());
        SignedEntry changed = new SignedEntry(honest.signed(), honest.digest(), one.content());
        List<Delivery> deliveries = new ArrayList<>();
        here.deliver(one, into(deliveries));
        here.deliver(other, into(deliveries));
        List<JsonValue> entries = new ArrayList<>();
        for (SignedEntry entry : List.of(forged, changed, other, honest, one, one)) {
            entries.add(EntryJson.write(entry));
        }
        try (BrowserProgram program = browser.conformance(target)) {
            String said = program.ask("trust", new JsonArray(entries).toJson());
            assertThat(said).startsWith("{");
            JsonObject verdict = (JsonObject) JsonValue.parse(said);
            assertThat(verdict.require("verdicts").toJson()).isEqualTo(
                    "[\"INVALID_SIGNATURE\",\"HASH_MISMATCH\",\"ACCEPTED\",\"ACCEPTED\",\"EQUIVOCATION\",\"KNOWN\"]");
            assertThat(verdict.string("text")).isEqualTo(text(here).text().text());
            assertThat(verdict.integer("proofs", 0, 9)).isEqualTo(here.proofs().size());
            deliveries.clear();
            here.deliver(EntryJson.readEntry(verdict.object("own")), into(deliveries));
            assertThat(deliveries.get(0).status()).isEqualTo(Delivery.Status.ACCEPTED);
            assertThat(text(here).text().text()).isEqualTo(verdict.string("text") + ".");
        }
    }
}
