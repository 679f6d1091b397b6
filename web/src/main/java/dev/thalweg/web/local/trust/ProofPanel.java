package dev.thalweg.web.local.trust;

import dev.thalweg.bytes.internal.Hex;
import dev.thalweg.byzantine.EquivocationProof;
import dev.thalweg.web.dom.El;
import java.util.List;

/** Shows the proof of an equivocation. The user can edit it and have a new replica verify it. */
final class ProofPanel {
    private final El held = El.of("p", "note");
    private final El json = El.of("textarea", "").attr("rows", 9).attr("spellcheck", "false").attr("data-proof", "")
            .attr("aria-label", "The proof as JSON; a modified proof is rejected");
    private final El bytes = El.of("pre", "json").attr("tabindex", "0");
    private final El result = El.of("p", "said").attr("role", "status").attr("data-believed", "");
    private final El body = El.of("div", "body").flag("hidden", true);
    private final El panel = El.of("div", "proof", El.of("h3", "").text("Equivocation proof"), held, body);
    private String shown = "";

    /** @param simulation verifies the proof */
    El el(TrustSimulation simulation) {
        El verify = El
                .button("Verify with a new replica", () -> simulation.verify(json.value(), (believed, words) -> result
                        .text(words).attr("data-believed", believed ? "true" : "false")))
                .attr("data-control", "verify");
        El again = El.button("Restore", () -> json.value(shown)).attr("data-control", "restore");
        El hex = El.of("details", "", El.of("summary", "").text("The signed bytes of both headers"), bytes);
        body.add(json, El.of("div", "row", verify, again), result, hex);
        return panel;
    }

    void show(TrustSimulation simulation) {
        List<EquivocationProof> proofs = simulation.replica(0).proofs();
        String holders = "";
        for (int i = 0; i < TrustSimulation.HONEST; i++) {
            if (!proofs.isEmpty() && simulation.replica(i).proofs().equals(proofs)) {
                holders += (holders.isEmpty() ? "" : ", ") + TrustSimulation.name(i);
            }
        }
        held.text(proofs.isEmpty() ? "Nobody has equivocated yet."
                : holders
                        + " have the same proof: two headers that one author signed for the same event. "
                        + "Anyone can verify it.");
        body.flag("hidden", proofs.isEmpty());
        String next = proofs.isEmpty() ? "" : TrustSimulation.json(proofs.get(0)).toJson();
        if (!next.equals(shown)) {
            shown = next;
            json.value(next);
            bytes.text(Hex.encode(proofs.get(0).one().header().bytes()) + "\n\n"
                    + Hex.encode(proofs.get(0).other().header().bytes()));
        }
    }
}
