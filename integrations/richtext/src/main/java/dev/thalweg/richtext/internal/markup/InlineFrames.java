package dev.thalweg.richtext.internal.markup;

import dev.thalweg.json.JsonObject;
import dev.thalweg.richtext.internal.Attributes;
import dev.thalweg.richtext.internal.Schema;
import dev.thalweg.richtext.internal.markup.ColumnFormat.Inherited;
import dev.thalweg.richtext.internal.markup.LocatedBlock.Unit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jsoup.nodes.Element;
import org.jspecify.annotations.Nullable;

/** Chooses the elements around each character of one block: those of the column, with the marks of the export. */
final class InlineFrames {
    private static final String STYLE = "textStyle";
    private static final String LINK = "link";
    /* CSS has no value that skips the colour of an ancestor. The reader takes this one for none. */
    private static final String NO_COLOR = "initial";
    /* A page does not show the text in these. */
    private static final String REPLACED = "picture, video, audio, object, canvas, datalist, rp";

    /** The frames of a unit inside its block. */
    record Chosen(List<Frame> frames, boolean preservesSpace) {}

    private record Question(List<Element> path, List<Element> exported, boolean typed, boolean uncolored) {}

    private final ColumnFormat.Reading rules;
    private final Inherited inherited;
    private final boolean code;
    private final RemovedFormats removed;
    private final Map<Question, Chosen> answers = new HashMap<>();
    /* Equal frames must be the same, so that neighbours share them. */
    private final Map<List<Object>, Frame> made = new HashMap<>();

    InlineFrames(ColumnFormat.Reading rules, List<Frame> frames, boolean code, RemovedFormats removed) {
        this.rules = rules;
        this.code = code;
        this.removed = removed;
        inherited = Frame.inside(frames, Inherited.NOTHING, rules);
    }

    Chosen ofKept(Unit unit, Leaf leaf) {
        // An image that is a block of its own has no marks, whatever is around it.
        return unit.block.content.isAtom() && !gives(leaf.inline()).has(LINK)
                ? new Chosen(Frame.of(leaf.inline()), false)
                : choose(unit, leaf.inline(), false);
    }

    /**
     * Gives a typed unit the elements of the first neighbour that has its marks.
     *
     * @param neighbours what it replaces, what is before it, and what is after it
     */
    Chosen ofTyped(Unit unit, List<Leaf> neighbours) {
        if (neighbours.isEmpty() && code) {
            return new Chosen(Frame.of(exported(unit)), true);
        }
        List<Element> path = neighbours.stream().map(Leaf::inline).filter(each -> gives(each).equals(unit.marks))
                .findFirst()
                .orElse(neighbours.isEmpty() || unit.block.isAtom() ? List.of() : neighbours.getFirst().inline());
        return choose(unit, path.stream().takeWhile(element -> !element.is(REPLACED) || neighbours.size() > 1
                && neighbours.stream().allMatch(each -> each.path.contains(element))).toList(), true);
    }

    private static List<Element> exported(Unit unit) {
        return unit.leaf == null ? List.of() : unit.leaf.inline();
    }

    private JsonObject gives(List<Element> path) {
        return Schema.STANDARD.marks(Frame.inside(Frame.of(path), inherited, rules).marks());
    }

    private JsonObject own(Element element) {
        return rules.inside(element, Inherited.NOTHING).marks();
    }

    private Chosen choose(Unit unit, List<Element> path, boolean typed) {
        if (code || unit.block.isAtom()) {
            return new Chosen(Frame.of(path), code);
        }
        boolean uncolored = removed.has(unit, "color");
        return answers.computeIfAbsent(new Question(path, exported(unit), typed, uncolored), question -> {
            List<Frame> frames = new ArrayList<>();
            boolean fits = gives(path).equals(unit.marks);
            for (Element element : path) {
                Element look = fits ? element : adapt(element, unit, typed);
                if (look != null) {
                    frames.add(frame(element, look));
                }
            }
            if (uncolored && Attributes.object(Frame.inside(frames, inherited, rules).marks(), STYLE).has("color")) {
                frames.add(reset("color: " + NO_COLOR));
            }
            addMissing(unit, frames);
            return new Chosen(frames, Frame.inside(frames, inherited, rules).preservesSpace());
        });
    }

    private Frame frame(Element origin, Element look) {
        String tag = Token.startTag(look);
        return tag.equals(Token.startTag(origin)) ? Frame.of(origin)
                : made.computeIfAbsent(List.of(origin, tag), key -> new Frame(origin, look, null, ""));
    }

    /* Returns an element without the marks that a unit lacks, or null if nothing is left of it. */
    private @Nullable Element adapt(Element element, Unit unit, boolean typed) {
        JsonObject own = own(element);
        List<String> unwanted = new ArrayList<>(differing(Attributes.without(own, STYLE), unit.marks));
        unwanted.addAll(differing(Attributes.object(own, STYLE), Attributes.object(unit.marks, STYLE)));
        if (NO_COLOR.equals(Attributes.string(Attributes.object(own, STYLE), "color", ""))
                && Attributes.object(inherited.marks(), STYLE).has("color")) {
            unwanted.remove("color");
        }
        Element link = element.nameIs("a")
                ? exported(unit).stream().filter(each -> each.nameIs("a")).findFirst().orElse(null)
                : null;
        if (unwanted.isEmpty() && link == null) {
            return element;
        }
        Element look = Spellings.copy(element);
        if (link != null && (!typed || !unwanted.contains(LINK) && own.has(LINK))) {
            // Links cannot be nested, so this one gets the new address.
            Spellings.differences(Attributes.object(own, LINK), Attributes.object(unit.marks, LINK))
                    .forEach(name -> Spellings.take(look, name, link));
        } else if (typed) {
            return null;
        } else if (unwanted.contains(LINK)) {
            Schema.names(LINK).forEach(name -> Spellings.remove(look, name));
            if (!look.hasAttr("id") && !look.hasAttr("name")) {
                return null;
            }
        }
        unwanted.remove(LINK);
        unwanted.forEach(name -> Spellings.remove(look, name));
        if (unwanted.stream().anyMatch(own(look)::has)) {
            look.tagName("span");
        }
        // What is left comes from a rule of a style sheet.
        if (unwanted.stream().anyMatch(name -> own(look).has(name) || Attributes.object(own(look), STYLE).has(name))) {
            look.removeAttr("class");
        }
        return look.attributesSize() == 0 && look.is("span, font") ? null : look;
    }

    /* Returns the names of the values that another object lacks. */
    private static List<String> differing(JsonObject values, JsonObject other) {
        return Attributes.names(values).stream().filter(name -> !Objects.equals(values.get(name), other.get(name)))
                .toList();
    }

    private Frame reset(String style) {
        return made.computeIfAbsent(List.of(style), key -> Frame.of(new Element("span").attr("style", style)));
    }

    private void addMissing(Unit unit, List<Frame> frames) {
        JsonObject present = Frame.inside(frames, inherited, rules).marks();
        List<String> missing = new ArrayList<>(differing(Attributes.without(unit.marks, STYLE), present));
        if (unit.marks.has(STYLE)
                && !differing(Attributes.object(unit.marks, STYLE), Attributes.object(present, STYLE)).isEmpty()) {
            missing.add(STYLE);
        }
        Map.of("bold", "font-weight: normal", "italic", "font-style: normal").entrySet().stream()
                .filter(each -> present.has(each.getKey()) && !unit.marks.has(each.getKey())).map(Map.Entry::getValue)
                .sorted().forEach(style -> frames.add(reset(style)));
        exported(unit).stream().filter(element -> missing.stream().anyMatch(own(element)::has))
                .forEach(element -> frames.add(Frame.of(element)));
    }
}
