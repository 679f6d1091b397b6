package org.example.survey.page;

import dev.thalweg.container.ReturnedWork;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.web.dom.El;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.example.survey.Sighting;
import org.example.survey.Survey;

/** Shows the user's work that the survey lacks, until the user dismisses it. It is also there after a reload. */
final class ReturnedList {
    private final El list = El.of("ul", "returned").attr("aria-label", "Not saved").attr("aria-live", "polite");

    ReturnedList(SharedDocument<Survey> document) {
        document.watchReturnedWork(all -> list.only(all.stream().map(ReturnedList::notice).toList()));
    }

    El element() {
        return list;
    }

    private static El notice(ReturnedWork<Survey> work) {
        // This is the survey as the user last saw it, with the work.
        Survey seen = work.document();
        List<Sighting> sightings = seen.sightings().values();
        El notice = El.of("li", "", El.of("strong", "").text("Not saved"));
        for (var item : work.items()) {
            Set<String> ids = item.edits().stream().flatMap(edit -> edit.places().stream())
                    .flatMap(place -> place.identifiers().stream()).collect(Collectors.toSet());
            List<Sighting> entered = sightings.stream().filter(sighting -> ids.contains(sighting.id())).toList();
            notice.add(El.of("p", "").text(lines(entered) + item.reason()));
        }
        return notice.add(El.of("details", "", El.of("summary", "").text("The survey as you last saw it"),
                El.of("p", "").text(lines(sightings) + seen.notes().getText())), El.button("Dismiss", work::dismiss));
    }

    private static String lines(List<Sighting> sightings) {
        return sightings.stream().map(each -> each.count() + " × " + each.species() + "\n")
                .collect(Collectors.joining());
    }
}
