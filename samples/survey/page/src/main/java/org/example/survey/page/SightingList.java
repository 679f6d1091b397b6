package org.example.survey.page;

import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.schema.TypedNode;
import dev.thalweg.web.dom.El;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.example.survey.Sighting;
import org.example.survey.Survey;

/** The sightings, and the inputs for a new one. */
final class SightingList {
    private final SharedDocument<Survey> document;
    private final El list = El.of("ul", "sightings").attr("aria-label", "Sightings");
    private final El newSpecies = El.of("input", "").attr("aria-label", "Species").attr("placeholder", "Species");
    private final El newCount = countInput().attr("aria-label", "Count").value("1");
    private final El problem = El.of("p", "problem").attr("role", "alert");
    /** By the ids of the sightings. A row stays in the page, so that it keeps the focus while others edit. */
    private Map<String, Row> rows = Map.of();

    SightingList(SharedDocument<Survey> document) {
        this.document = document;
        document.subscribe(this::show);
        document.edit(this::show);
    }

    El element() {
        El inputs = El.of("div", "new", newSpecies.onKey(this::addOnEnter), newCount.onKey(this::addOnEnter),
                El.button("Add", this::add));
        return El.of("section", "", list, inputs, problem);
    }

    private void show(Survey survey) {
        var present = new LinkedHashMap<String, Row>();
        for (TypedNode<Sighting> node : survey.sightings().nodes(Sighting.class)) {
            Sighting sighting = node.value();
            Row row = rows.containsKey(sighting.id()) ? rows.get(sighting.id()) : new Row(sighting.id());
            row.show(sighting, node.hasPendingEdits());
            present.put(sighting.id(), row);
        }
        rows = present;
        list.arrange(rows.values().stream().map(row -> row.element).toList());
    }

    private boolean addOnEnter(String key) {
        if (key.equals("Enter")) {
            add();
        }
        return key.equals("Enter");
    }

    private void add() {
        var sighting = new Sighting(null, newSpecies.value().strip(), number(newCount));
        if (accepts(sighting)) {
            document.edit(survey -> survey.sightings().add(sighting));
            newCount.value("1");
            newSpecies.value("").focus();
        }
    }

    /** Applies the backend's rule, and shows its answer. */
    private boolean accepts(Sighting sighting) {
        Optional<String> found = document.read(survey -> sighting.problemIn(survey.sightings().values()));
        problem.text(found.orElse(""));
        return found.isEmpty();
    }

    private static El countInput() {
        return El.of("input", "count").attr("inputmode", "numeric").attr("maxlength", 4);
    }

    private static int number(El input) {
        try {
            return Integer.parseInt(input.value().strip());
        } catch (NumberFormatException _) {
            return 0;
        }
    }

    private final class Row {
        private final String id;
        private final El species = El.of("span", "species");
        private final El state = El.of("span", "state");
        private final El count = countInput().on("input", this::countTyped);
        private final El element = El.of("li", "", species, state, count,
                El.button("Remove", () -> edit(TypedNode::remove)));
        private Sighting shown;

        Row(String id) {
            this.id = id;
        }

        void show(Sighting sighting, boolean pending) {
            species.text(sighting.species());
            state.text(pending ? "pending" : "");
            count.attr("aria-label", "Count of " + sighting.species());
            // Other edits must not replace what the user is typing.
            if (!sighting.equals(shown)) {
                shown = sighting;
                count.value("" + sighting.count()).attr("aria-invalid", "false");
            }
        }

        private void countTyped() {
            var typed = new Sighting(id, shown.species(), number(count));
            boolean valid = accepts(typed);
            count.attr("aria-invalid", "" + !valid);
            if (valid) {
                shown = typed;
                edit(node -> node.set("count", typed.count()));
            }
        }

        private void edit(Consumer<TypedNode<Sighting>> change) {
            document.edit(survey -> survey.sheet().root().find(id, Sighting.class).ifPresent(change));
        }
    }
}
