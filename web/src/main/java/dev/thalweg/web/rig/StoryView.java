package dev.thalweg.web.rig;

import dev.thalweg.web.dom.El;
import java.util.List;
import org.teavm.jso.JSBody;
import org.teavm.jso.JSObject;

/** Shows the three steps of a late removal, and marks the present one. */
final class StoryView {
    private final LateRemoval story;
    private final List<El> steps = List.of(El.of("li", ""), El.of("li", ""), El.of("li", ""));
    private final El announcement = El.of("p", "story-announcement").attr("role", "status");
    private final El list = El.of("ol", "").attr("aria-label", "A late removal in three steps").only(steps);
    private final El element = El.of("div", "story", list, announcement);
    private int shown;

    StoryView(LateRemoval story) {
        this.story = story;
    }

    El element() {
        return element;
    }

    void show() {
        int step = story.step();
        List<String> texts = List.of(
                "In the panel Field books, B goes offline and deletes the book " + story.book() + ".",
                "A knows nothing of that, and writes in this book. The service stores the value.",
                "B reconnects. Its deletion would destroy the work of A, so it goes back to B, who decides.");
        for (int i = 0; i < steps.size(); i++) {
            steps.get(i).text(texts.get(i)).attr("aria-current", i + 1 == step ? "step" : "false");
        }
        announcement.text(step == 0 ? "" : texts.get(step - 1));
        list.flag("hidden", step == 0);
        element.attr("data-step", step);
        if (step == 1 && shown != 1) {
            reveal(element.node());
        }
        shown = step;
    }

    /* The button is below the clients, and the steps are above them. */
    @JSBody(params = "node", script = """
            var bottom = node.parentNode.querySelector('[data-client=b] .rows').getBoundingClientRect().bottom;
            if (node.getBoundingClientRect().top < 60 || bottom > innerHeight) node.scrollIntoView();""")
    private static native void reveal(JSObject node);
}
