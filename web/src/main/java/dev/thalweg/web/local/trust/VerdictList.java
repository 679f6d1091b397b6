package dev.thalweg.web.local.trust;

import dev.thalweg.byzantine.SignedEntry;
import dev.thalweg.byzantine.internal.EntryJson;
import dev.thalweg.web.dom.El;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Shows the results of Mallory's actions: the checks that each entry passed, the one that failed, and the contents of
 * the entry.
 */
final class VerdictList {
    private static final int SHORT = 12;
    private static final int LONGEST = 1200;

    private final El list = El.of("ol", "verdicts").attr("data-verdicts", "");
    private final El none = El.of("p", "note").text("No entry was rejected yet.");
    private final El panel = El.of("div", "judgements", El.of("h3", "").text("Results at the honest replicas"),
            ladder(), none, list);
    private int shown = -1;

    El el() {
        return panel;
    }

    /* The list of all checks. */
    private static El ladder() {
        El tasks = El.of("ol", "checks").attr("aria-label", "Checks in order");
        for (Check check : Check.values()) {
            tasks.add(El.of("li", "", El.of("b", "").text(check.id()), El.of("span", "").text(check.question())));
        }
        return tasks;
    }

    void show(TrustSimulation simulation) {
        int counted = 0;
        for (Verdict verdict : simulation.verdicts()) {
            counted += verdict.count() + verdict.act();
        }
        // The list is rebuilt only if there are new results, so that details that the user opened remain open.
        if (counted == shown) {
            return;
        }
        shown = counted;
        List<El> rows = new ArrayList<>();
        for (Verdict verdict : simulation.verdicts()) {
            rows.add(row(simulation, verdict));
        }
        list.only(rows);
        none.flag("hidden", !rows.isEmpty());
    }

    private static El row(TrustSimulation simulation, Verdict verdict) {
        Check check = verdict.check();
        String at = String.join(", ", verdict.replicas());
        String times = verdict.count() > verdict.replicas().size() ? ", " + verdict.count() + " times" : "";
        String end = switch (verdict.end()) {
            case REFUSED -> "Rejected by " + at + times + ", check: " + (check == null ? "" : check.id());
            case FOUND_OUT -> "Accepted by " + at + ", and proved: equivocation";
            case WAITS -> "Buffered at " + at + times + ", dependencies are missing";
            case KNOWN -> "Duplicate at " + at + times + ", no effect";
        };
        El details = El.of("details", "", El.of("summary", "").text("The entry"), values(simulation, verdict.entry()));
        return El.of("li", "", El.of("h4", "").text(verdict.label()), El.of("p", "end").text(end),
                El.of("div", "track").only(passed(verdict.end(), check)), El.of("p", "note").text(verdict.detail()),
                details)
                .attr("data-verdict", verdict.end().id()).attr("data-check", check == null ? ""
                        : check.id())
                .attr("data-at", String.join(" ", verdict.replicas())).attr("data-count", verdict.count());
    }

    /* Returns a mark for each check: passed, failed or not performed. */
    private static List<El> passed(Verdict.End end, @Nullable Check check) {
        // Entries with missing dependencies stop at that check, duplicates at the check of size and novelty.
        Check stop = check != null ? check : end == Verdict.End.WAITS ? Check.CAUSES : Check.SIZE;
        List<El> marks = new ArrayList<>();
        boolean behind = false;
        for (Check each : Check.values()) {
            String state = each == stop ? check == null ? "held" : "stopped"
                    : behind && end != Verdict.End.FOUND_OUT ? "open" : "passed";
            marks.add(El.of("i", state).attr("title", each.id() + ": " + describe(state)).attr("aria-hidden", "true"));
            behind |= each == stop;
        }
        return marks;
    }

    private static String describe(String state) {
        return switch (state) {
            case "passed" -> "passed";
            case "open" -> "not performed";
            case "stopped" -> "failed";
            default -> "ended here";
        };
    }

    private static El values(TrustSimulation simulation, SignedEntry entry) {
        String json = EntryJson.write(entry).toJson();
        String shown = json.length() > LONGEST ? json.substring(0, LONGEST) + " … " + json.length() + " characters"
                : json;
        El values = El.of("dl", "values");
        value(values, "claimed author", simulation.name(entry.header().author()) + ", "
                + entry.header().author().substring(0, SHORT));
        value(values, "claimed digest", entry.digest());
        value(values, "digest of its header", simulation.digest(entry.header()));
        value(values, "claimed digest of its content", entry.header().content());
        value(values, "digest of its content", simulation.digest(entry.content()));
        value(values, "from event", entry.header().first() + ", " + entry.header().events() + " in all");
        return El.of("div", "", values, El.of("pre", "json").attr("tabindex", "0").text(shown));
    }

    private static void value(El list, String name, String value) {
        list.add(El.of("div", "", El.of("dt", "").text(name), El.of("dd", "").text(value)));
    }
}
