package dev.thalweg.e2e.demo;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser.NewContextOptions;
import dev.thalweg.e2e.support.DemoPage;
import dev.thalweg.e2e.support.Snapshot;
import dev.thalweg.e2e.support.TestBrowser;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import org.assertj.core.api.SoftAssertions;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The race of each panel ends as the rule above it says, and a client whose edit is gone sees why. */
@Tag("slow")
class RacesIT {
    private static final String REPLACED = "replaced by a later write";
    private static final String BACK = "back: added by another client";
    private static final String REFUSED = "rejected: another proposal was first";

    /**
     * The results are patterns for {@link #changes}. The page chooses the row of a race by chance.
     *
     * @param ifBIsFirst null if the order makes no difference, or if A is always first
     */
    private record Case(String panel, String rule, String race, String result, @Nullable String ifBIsFirst) {}

    // @formatter:off
    private static final List<Case> CASES = List.of(
        new Case("map", "The last sequenced write wins", "write the same gauge",
            "(mill-race=14|kettle-run=51|low-ford=32), A: " + REPLACED,
            "(mill-race=34|kettle-run=71|low-ford=52), B: " + REPLACED),
        new Case("text", "the one sequenced later comes first", "type at one place",
            "notice=The slow last ferry leaves at six.", "notice=The last slow ferry leaves at six."),
        new Case("counter", "concurrent ones add up", "both add", "sandbags-placed=128", null),
        new Case("pn-counter", "a merge takes the larger ones", "one fills, one cuts", "earthwork-balance=48, .*", null),
        new Case("or-map", "a concurrent delivery keeps the row", "removal against delivery",
            "(spoil-north=24|borrow-pit-7=0|wash-fill=18), A: " + BACK, null),
        new Case("claims", "The first sequenced claim wins", "claim the same station",
            "[a-z-]+=A, B: lost: A was first", "[a-z-]+=B, A: lost: B was first"),
        new Case("directory", "a deletion that has missed a write to its book goes back", "write against delete",
            "(upper-reach=17|middle-reach=12|estuary=25); B: Returned: delete book /[a-z-]+. Another user has edited .*", null),
        new Case("cell", "a deletion counts as a write", "write against delete",
            "flood-warning=none, A: " + REPLACED, "flood-warning=severe, B: " + REPLACED),
        new Case("registers", "the first sequenced one wins; the others remain as versions", "write the same stone",
            "[a-z-]+=(322|208|101), A: versions \\1 \\d+, last \\d+, B: lost: \\1 was first; versions .*",
            "[a-z-]+=(314|200|93), A: lost: \\1 was first; versions .*, B: versions \\1 \\d+, last \\d+"),
        new Case("queue", "acquired by one client at a time", "take the next order",
            "next order=sluice-5, A: got culvert-12, B: got fence-3; culvert-12=with A; fence-3=with B; .*",
            "next order=sluice-5, A: got fence-3, B: got culvert-12; culvert-12=with B; fence-3=with A; .*"),
        new Case("tasks", "The first volunteer has the task and the others queue", "both volunteer",
            "[a-z-]+=A, A: then B, B: then B", "[a-z-]+=B, A: then A, B: then A"),
        new Case("pact-map", "the first sequenced wins", "propose for the same order",
            "(flood-stage=44|gate-crew=8|quorum=5), B: " + REFUSED, "(flood-stage=40|gate-crew=4|quorum=1), A: " + REFUSED),
        new Case("g-counter", "a merge takes the larger one", "both increment", "rounds-walked=7(, .*)?", null),
        new Case("g-set", "a duplicate addition has no effect", "add the same element", "[a-z-]+=found", null),
        new Case("2p-set", "it wins over every addition", "remove against add",
            "stake-13=retired, B: another client’s removal wins", null),
        new Case("or-set", "a concurrent one keeps the element", "remove against add", "[a-z-]+=afloat, A: " + BACK, null),
        new Case("tree", "the later one goes back to its author", "move one card",
            "((dredge-lock|paint-buoys)=doing|mend-jetty=done|sound-ford=to do); B: Returned: move .* Another user has moved .*", null),
        new Case("matrix", "stays with its row", "shift and write", ".*otter=12, A: row 3, B: row 3; grebe=0, .*", null));
    // @formatter:on

    @RegisterExtension
    final TestBrowser browser = new TestBrowser();

    @ParameterizedTest
    @ValueSource(strings = {"js", "wasm-gc"})
    void withTheServiceInThePage(String target) {
        DemoPage demo = open("loopback&target=" + target);
        assertThat(demo.root().locator("[data-pick]").count()).isEqualTo(CASES.size());
        raceAll(demo, List.of());
    }

    @Test
    void withTwoVisitorsOfAServer() {
        String document = "document=" + UUID.randomUUID();
        DemoPage first = open(document + "&target=wasm-gc");
        raceAll(open(document + "&target=js"), List.of(first));
    }

    @Test
    void theLoserOfAClaimCannotReleaseTheStationOfAnotherVisitor() {
        DemoPage first = browser.open("target=js", "").pick("claims");
        first.converges();
        DemoPage second = browser.demo(browser.visit(first.page().url(), new NewContextOptions()), "[data-rig]");
        second.pick("claims").converges();
        String name = second.client("a").root().locator("h3").textContent().replace("Client ", "");
        assertThat(name).matches("A \\d{4}");

        second.client("a").toggleLink();
        second.client("a").row("north-levee").claim();
        second.client("b").row("spillway-gate").claim();
        first.client("a").row("north-levee").claim();
        first.converges(Map.of("north-levee", "A", "spillway-gate", name.replace('A', 'B')));
        second.client("a").toggleLink();
        assertThat(second.converges(Map.of("north-levee", "A")).client("a").row("north-levee").note())
                .isEqualTo("lost: A was first");
        assertThat(second.client("a").root().locator("[data-key=north-levee] button").textContent())
                .isEqualTo("Relieve");

        first.reset();
        assertThat(second.converges(Map.of("north-levee", "free")).client("a").row("north-levee").note()).isEmpty();
    }

    private DemoPage open(String query) {
        String structures = CASES.stream().map(Case::panel).collect(Collectors.joining("+"));
        DemoPage demo = browser.demo(browser.visit(
                browser.server().address("/embed.html?latency=50&structure=" + structures + "&" + query),
                new NewContextOptions()), "[data-rig]");
        demo.converges();
        return demo;
    }

    private static void raceAll(DemoPage demo, List<DemoPage> others) {
        SoftAssertions all = new SoftAssertions();
        for (Case each : CASES) {
            demo.pick(each.panel()).shows(shown -> assertThat(shown.rule()).contains(each.rule()));
            Snapshot before = demo.converges();
            assertThat(demo.control("race").textContent()).isEqualTo("Race: " + each.race());
            demo.race();
            demo.shows(shown -> assertThat(editsSince(before, shown)).isNotEmpty());
            Snapshot after = demo.converges();
            boolean swapped = each.ifBIsFirst() != null && editsSince(before, after).getLast().contains(" · B");
            all.assertThat(changes(demo, before, after)).as(each.panel())
                    .matches(swapped ? each.ifBIsFirst() : each.result());
            others.forEach(other -> other.shows(shown -> assertThat(shown.digests()).isEqualTo(after.digests())));
        }
        all.assertAll();
    }

    /* Newest first. */
    private static List<String> editsSince(Snapshot before, Snapshot now) {
        return now.log().stream().filter(line -> !line.matches("#\\d+ (join|leave|summar).*")
                && Integer.parseInt(line.substring(1, line.indexOf(' '))) > before.sequenceNumber()).toList();
    }

    /* Describes the rows with a new value or new notes, and the returned edits. It leaves out the visitor's number. */
    private static String changes(DemoPage demo, Snapshot before, Snapshot after) {
        List<String> changes = new ArrayList<>();
        after.client("a").rows().forEach((key, row) -> {
            String notes = "";
            for (String client : List.of("a", "b")) {
                String note = after.client(client).row(key).note();
                if (!note.isEmpty() && !note.equals(before.client(client).row(key).note())) {
                    notes += (client.equals("a") ? ", A: " : ", B: ") + note;
                }
            }
            if (!notes.isEmpty() || !row.value().equals(before.value("a", key))) {
                changes.add(key + "=" + row.value() + notes);
            }
        });
        for (String client : List.of("a", "b")) {
            demo.client(client).root().locator("[data-returned]:visible p").allTextContents()
                    .forEach(text -> changes.add((client.equals("a") ? "A: " : "B: ") + text));
        }
        return String.join("; ", changes).replaceAll("\\b([AB]) \\d{4}", "$1");
    }
}
