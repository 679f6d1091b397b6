package dev.thalweg.web.local.trust;

import dev.thalweg.byzantine.EquivocationProof;
import dev.thalweg.byzantine.Signer;
import dev.thalweg.byzantine.Verifier;
import dev.thalweg.platform.Outcome;
import dev.thalweg.web.dom.El;
import dev.thalweg.web.platform.internal.BrowserSigner;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The panel of signed documents: three honest replicas, Mallory and the results of her attacks. The keys are those of
 * WebCrypto.
 */
public final class TrustPanel {
    private static final int SHORT = 12;

    private final El place;
    private final El status = El.of("p", "note").attr("role", "status");
    private final List<Card> cards = new ArrayList<>();
    private final VerdictList verdictList = new VerdictList();
    private final ProofPanel proofs = new ProofPanel();
    private @Nullable TrustSimulation simulation;

    /** The elements of an honest replica. */
    private record Card(El card, El text, El digest, El numbers, LogDrawing log) {}

    /** Creates keys with WebCrypto. */
    private static final class BrowserKeys implements KeyProvider {
        @Override
        public void make(Outcome<Signer> outcome) {
            BrowserSigner.generate(Outcome.then(outcome, signer -> outcome.succeeded(signer)));
        }

        @Override
        public Verifier verifier() {
            return BrowserSigner.VERIFIER;
        }
    }

    private TrustPanel(El place) {
        this.place = place;
    }

    /** Starts the panel in an element. */
    public static void mount(El place) {
        TrustPanel sheet = new TrustPanel(place);
        place.attr("data-state", "loading").only(List.of(sheet.status));
        sheet.status.text("Generating four keys.");
        TrustSimulation.make(new BrowserKeys(), sheet::show, sheet::start, why -> {
            place.attr("data-state", "failed");
            sheet.status.text("This browser cannot generate Ed25519 keys on this page: " + why);
        });
    }

    private void start(TrustSimulation made) {
        simulation = made;
        List<El> parts = new ArrayList<>();
        El replicas = El.of("div", "replicas");
        for (int i = 0; i < TrustSimulation.HONEST; i++) {
            replicas.add(card(made, i));
        }
        parts.add(attacks(made));
        parts.add(status);
        parts.add(replicas);
        parts.add(verdictList.el());
        parts.add(proofs.el(made));
        place.only(parts);
    }

    private static El attacks(TrustSimulation simulation) {
        El attacks = El.of("fieldset", "deeds", El.of("legend", "").text("Mallory can"));
        for (Attack attack : Attack.values()) {
            attacks.add(El.button(attack.label(), () -> simulation.act(attack)).attr("data-deed", attack.id()));
        }
        return attacks;
    }

    private El card(TrustSimulation simulation, int index) {
        String name = TrustSimulation.name(index);
        LogDrawing log = new LogDrawing();
        El text = El.of("output", "value").attr("aria-label", "Text at replica " + name);
        El digest = El.of("span", "digest");
        El numbers = El.of("p", "note");
        El write = El.button(name + " writes", () -> simulation.write(index)).attr("data-action", "write");
        El head = El.of("div", "head", El.of("h3", "").text("Replica " + name), write, text,
                El.of("p", "note", El.of("span", "").text("state "), digest), numbers);
        El frame = El.of("div", "frame", log.el()).attr("tabindex", "0").attr("role", "group").attr("aria-label",
                "Log of replica " + name);
        El card = El.of("section", "replica", head, frame).attr("data-replica", TrustSimulation.id(index))
                .attr("aria-label", "Replica " + name);
        cards.add(new Card(card, text, digest, numbers, log));
        return card;
    }

    private void show() {
        TrustSimulation shown = simulation;
        if (shown == null) {
            return;
        }
        for (int i = 0; i < TrustSimulation.HONEST; i++) {
            Card card = cards.get(i);
            String text = shown.text(i).trim();
            String digest = shown.digest(i);
            int entries = shown.replica(i).entries().size();
            int waiting = shown.replica(i).waiting();
            List<EquivocationProof> known = shown.replica(i).proofs();
            card.text().text(text);
            card.digest().text(digest.substring(0, SHORT));
            card.numbers().text(counted(entries, "entry", "entries") + ", " + waiting + " waiting, "
                    + counted(known.size(), "proof", "proofs"));
            card.log().show(shown, i);
            card.card().attr("data-value", text).attr("data-digest", digest).attr("data-entries", entries)
                    .attr("data-waiting", waiting).attr("data-proofs", known.size());
        }
        verdictList.show(shown);
        proofs.show(shown);
        boolean alike = shown.isAlike();
        place.attr("data-state", alike ? "alike" : "apart").attr("data-withheld", shown.withheld());
        status.text((alike ? "A, B and C are in the same state." : "A, B and C are in different states.")
                + (shown.withheld() == 0 ? "" : " Mallory withholds " + counted(shown.withheld(), "entry", "entries")
                        + ".")
                + (shown.replica(0).proofs().isEmpty() ? "" : " Every replica can prove that she equivocated.")
                + (shown.trouble().isEmpty() ? "" : " Failure: " + shown.trouble()));
    }

    private static String counted(int count, String one, String more) {
        return count + " " + (count == 1 ? one : more);
    }
}
