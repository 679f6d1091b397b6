package dev.thalweg.richtext.internal.markup;

import dev.thalweg.richtext.internal.Container;
import java.util.ArrayList;
import java.util.List;
import org.jsoup.nodes.Element;
import org.jspecify.annotations.Nullable;

/** Gives the element of a list, an item, a cell or another container the type and the attributes that it has now. */
final class ContainerFrames {
    /* Quill 2 has one flat list. Its items tell their type and level, and draw their bullets with this element. */
    private static final String QUILL_TYPE = "data-list";
    private static final String QUILL_BULLET = "<span class=\"ql-ui\" contenteditable=\"false\"></span>";

    private ContainerFrames() {}

    /**
     * @param path    ends with the container
     * @param element that of its model; null to take the one of the export
     * @param inPlace whether it has the level of its model
     * @param outside the frames around it
     */
    static Frame of(List<Container> path, Element exported, @Nullable Container model, @Nullable Element element,
            boolean heir, boolean inPlace, List<Frame> outside) {
        Container container = path.getLast();
        String checkbox = container.type().equals("taskItem") ? Token.canonical(exported.child(0)) : "";
        boolean item = container.kind == Container.Kind.ITEM;
        Element origin = model == null || element == null ? exported : element;
        Element look = Spellings.copy(origin);
        boolean typed = item
                && (origin.hasAttr(QUILL_TYPE) || !outside.isEmpty() && hasTypedItems(outside.getLast().origin()));
        if (item && !inPlace) {
            Spellings.remove(look, "indent");
        }
        if (typed) {
            look.attr(QUILL_TYPE, !checkbox.isEmpty() ? container.attributes().has("checked") ? "checked" : "unchecked"
                    : path.get(path.size() - 2).type().equals("orderedList") ? "ordered" : "bullet");
        } else if (model != null && !hasTypedItems(origin)) {
            List<String> changed = new ArrayList<>(Spellings.differences(model.attributes(), container.attributes()));
            if (!model.type().equals(container.type())) {
                look.tagName(exported.normalName());
                changed.addAll(List.of("type", "checked"));
            }
            changed.forEach(name -> Spellings.take(look, name, exported));
        }
        if (heir && element != null && Token.startTag(look).equals(Token.startTag(element))
                && (!item || model != null && model.type().equals(container.type()))) {
            return Frame.of(element);
        }
        return new Frame(origin, look, heir ? null : container,
                !typed ? checkbox : element != null && element.selectFirst(".ql-ui") == null ? "" : QUILL_BULLET);
    }

    static boolean hasTypedItems(Element list) {
        Element first = list.firstElementChild();
        return first != null && first.hasAttr(QUILL_TYPE);
    }
}
