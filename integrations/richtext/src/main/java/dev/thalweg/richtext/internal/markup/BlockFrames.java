package dev.thalweg.richtext.internal.markup;

import dev.thalweg.json.JsonObject;
import dev.thalweg.richtext.internal.Attributes;
import dev.thalweg.richtext.internal.Container;
import dev.thalweg.richtext.internal.Container.Kind;
import dev.thalweg.richtext.internal.markup.ColumnFormat.Inherited;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jsoup.nodes.Element;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the elements around each block of the export. They are those of the column as far as the edit has left them
 * alone. A <i>wrapper</i> is an element around blocks that the schema lacks, such as a {@code div} or a {@code figure}.
 */
final class BlockFrames {
    private static final Set<String> TEXT_ELEMENTS = Set.of("p", "h1", "h2", "h3", "h4", "h5", "h6");
    private static final Set<String> SECTIONS = Set.of("thead", "tbody", "tfoot");
    /* The reader takes this alignment for none. */
    private static final Element UNALIGNED = new Element("p").attr("style", "text-align: start");

    /**
     * The inside of a container.
     *
     * @param inPlace whether it and all containers around it are nested as their models are
     * @param changed the frames for the elements of these models
     */
    private record Inside(List<Frame> frames, boolean inPlace, Map<Element, Frame> changed) {
        List<Frame> along(List<Element> path) {
            return path.stream().map(element -> changed.getOrDefault(element, Frame.of(element))).toList();
        }
    }

    private final ParsedHtml column;
    private final ParsedHtml export;
    private final Matching matching;
    private final Models models;
    private final RemovedFormats removed;
    private final Map<Container, List<Container>> ancestors = new HashMap<>();
    private final Map<Container, Inside> insides = new HashMap<>();

    BlockFrames(ParsedHtml column, ParsedHtml export, Models models, Matching matching, RemovedFormats removed) {
        this.column = column;
        this.export = export;
        this.matching = matching;
        this.models = models;
        this.removed = removed;
        for (LocatedBlock block : column.blocks) {
            for (int i = block.shared; i < block.content.path.size(); i++) {
                ancestors.put(block.content.path.get(i), block.content.path.subList(0, i));
            }
        }
    }

    /**
     * Returns the frames of a block, for the blocks in their order.
     *
     * @param previous the last block of the column that was written
     * @param runsOn   tells for some frames whether text directly in them would continue the block before
     */
    List<Frame> of(LocatedBlock block, @Nullable LocatedBlock previous, Predicate<List<Frame>> runsOn) {
        LocatedBlock model = models.of(block);
        model = model == null || model.isRepair() ? null : model;
        LocatedBlock near = model == null ? previous : model;
        List<Container> path = block.content.path;
        Inside inside = new Inside(List.of(), true, Map.of());
        for (int depth = 0; depth < path.size(); depth++) {
            Inside known = insides.get(path.get(depth));
            inside = known == null ? enter(block, depth, inside, near) : known;
            insides.put(path.get(depth), inside);
        }
        boolean sameContainer = model != null && follows(model.content.path, path);
        boolean inPlace = inside.inPlace() && sameContainer;
        List<Frame> frames = new ArrayList<>(inside.frames());
        boolean isNew = matching.source(block) == null;
        if (model != null && inPlace && !isNew) {
            frames = new ArrayList<>(inside.along(model.around()));
        } else if (near != null) {
            addWrappers(near.around(), block, near, frames);
        }
        boolean inNewContainer = !frames.isEmpty() && export.has(frames.getLast().origin());
        if (inNewContainer) {
            frames.addAll(Frame.of(block.around().subList(block.around().indexOf(frames.getLast().origin()) + 1,
                    block.around().size())));
        }
        if (model != null && model.own != null) {
            addOwn(block, model, model.own, inPlace, frames);
        } else if (!block.isAtom()
                && (model == null || !canStayBare(block, model, inPlace, frames) || runsOn.test(frames))) {
            frames.add(exported(block));
        }
        if (inheritsRemovedAlignment(block, frames)) {
            restyle(frames, look -> Spellings.take(look, "textAlign", UNALIGNED));
        }
        if (model != null && !frames.isEmpty() && frames.getLast().origin().equals(model.own)) {
            removeStyles(block, frames);
        }
        return frames;
    }

    private boolean inheritsRemovedAlignment(LocatedBlock block, List<Frame> frames) {
        return !block.isAtom() && removed.has(block, "textAlign")
                && Frame.inside(frames, Inherited.NOTHING, column.rules).layout().has("textAlign");
    }

    /* Takes a colour or a font from the block's own element. The characters that keep it get elements for it. */
    private void removeStyles(LocatedBlock block, List<Frame> frames) {
        for (String name : RemovedFormats.INHERITED) {
            if (Attributes.object(own(frames.getLast().look()).marks(), "textStyle").has(name)
                    && block.units.stream().anyMatch(unit -> removed.has(unit, name))) {
                restyle(frames, look -> Spellings.remove(look, name));
            }
        }
    }

    private Inherited own(Element element) {
        return column.rules.inside(element, Inherited.NOTHING);
    }

    private static void restyle(List<Frame> frames, Consumer<Element> change) {
        Frame last = frames.removeLast();
        Element look = Spellings.copy(last.look());
        change.accept(look);
        frames.add(new Frame(last.origin(), look, last.copyFor(), last.lead()));
    }

    /* Returns whether a block can do without an element of its own, as its model does. */
    private boolean canStayBare(LocatedBlock block, LocatedBlock model, boolean inPlace, List<Frame> frames) {
        List<Container> path = block.content.path;
        boolean sameKind = model.kind().equals(block.kind()) && !model.isAtom();
        boolean directlyInContainer = !path.isEmpty() && !model.path.isEmpty()
                && Frame.indexOf(frames, model.path.getLast()) == frames.size() - 1;
        boolean beginsContainer = block.shared < path.size();
        boolean placedAsModel = matching.isHeir(block) ? inPlace || directlyInContainer
                : directlyInContainer && beginsContainer;
        return sameKind && placedAsModel && !inheritsRemovedAlignment(block, frames)
                && changedLayout(block, frames).stream().noneMatch(block.attributes::has);
    }

    /* Returns whether the innermost of some containers has the innermost of others as its model. */
    private boolean follows(List<Container> old, List<Container> now) {
        return old.size() == now.size() && (old.isEmpty() || old.getLast().equals(models.of(now.getLast())));
    }

    private Inside enter(LocatedBlock block, int depth, Inside outside, @Nullable LocatedBlock near) {
        Container container = block.content.path.get(depth);
        Container model = models.of(container);
        Element element = column.containers.get(model);
        boolean inPlace = outside.inPlace() && model != null && (element != null || container.kind != Kind.CELL)
                && follows(Objects.requireNonNull(ancestors.get(model)), block.content.path.subList(0, depth));
        Element exported = export.containers.get(container);
        // The levels of a flat list share its element, and so its type.
        Frame flat = element == null ? null : outside.changed().get(element);
        inPlace &= flat == null || exported == null || flat.look().nameIs(exported.normalName())
                || ContainerFrames.hasTypedItems(flat.origin());
        if (element == null && (inPlace || exported == null)) {
            return new Inside(outside.frames(), inPlace, outside.changed());
        }
        Frame frame = ContainerFrames.of(block.content.path.subList(0, depth + 1), Objects.requireNonNull(exported),
                model,
                element, models.isHeir(container), inPlace, outside.frames());
        if (inPlace) {
            Map<Element, Frame> changed = new HashMap<>(outside.changed());
            changed.putIfAbsent(frame.origin(), frame);
            return new Inside(new Inside(List.of(), true, changed).along(column.path(frame.origin())), true, changed);
        }
        List<Frame> frames = new ArrayList<>(outside.frames());
        if (container.kind == Kind.ROW) {
            frames.add(Frame.of(Objects.requireNonNull(frame.origin().parent())));
        } else if (container.kind != Kind.ITEM && container.kind != Kind.CELL && near != null) {
            addWrappers(element == null ? near.around() : column.path(element), block, near, frames);
        }
        frames.add(frame);
        return new Inside(frames, false, outside.changed());
    }

    /* Adds those wrappers of a path that are not inside a container which the block has left. */
    private void addWrappers(List<Element> path, LocatedBlock block, LocatedBlock near, List<Frame> frames) {
        for (Element element : path) {
            if (Frame.indexOf(frames, element) < 0 && !SECTIONS.contains(element.normalName())) {
                if (column.isContainer(element) || element.is("ul, ol, table")
                        || matching.source(block) == null && !takesNewBlocks(element, near)) {
                    return;
                }
                frames.add(Frame.of(element));
            }
        }
    }

    /* A block behind a figure or behind the wrapper of a table does not belong into it. */
    private boolean takesNewBlocks(Element wrapper, LocatedBlock near) {
        boolean continues = near.index + 1 < column.blocks.size()
                && column.blocks.get(near.index + 1).path.contains(wrapper);
        return continues || column.rules.isBlock(wrapper) && !wrapper.is("figure, dl") && (wrapper.childrenSize() > 1
                || !near.content.isAtom() && near.around().getLast().equals(wrapper));
    }

    private void addOwn(LocatedBlock block, LocatedBlock model, Element own, boolean inPlace, List<Frame> frames) {
        boolean isNew = matching.source(block) == null;
        boolean sameKind = model.kind().equals(block.kind());
        boolean renamed = !sameKind && TEXT_ELEMENTS.contains(own.normalName()) && block.own != null
                && TEXT_ELEMENTS.contains(block.own.normalName());
        Object copyFor = matching.isHeir(block) ? null : block;
        boolean splitOff = copyFor != null;
        boolean fits = isNew ? sameKind && !block.content.isAtom() && isRepeatable(own) : sameKind || renamed;
        boolean keepsIndent = !isNew && !block.attributes.has("indent") && hasLeftIndent(own)
                && (splitOff || !removed.has(block, "indent"));
        boolean unchanged = !isNew && inPlace && sameKind
                && (keepsIndent ? Attributes.without(model.attributes, "indent") : model.attributes)
                        .equals(block.attributes);
        if (block.isAtom()) {
            frames.addAll(isNew ? List.of() : List.of(Frame.of(own)));
        } else if (renamed && splitOff) {
            // The class of a paragraph is not meant for a heading that is split off it, as by the undo of a join.
            frames.add(exported(block));
        } else if (!fits) {
            // A division with a class stays around the heading that its text has become.
            if (!isNew && model.type.equals("paragraph") && !own.nameIs("p")) {
                frames.add(Frame.of(own));
            }
            frames.add(exported(block));
        } else if (unchanged) {
            frames.add(new Frame(own, own, copyFor, ""));
        } else {
            Element look = Spellings.copy(own);
            Element exported = Objects.requireNonNull(block.own);
            if (renamed) {
                look.tagName(exported.normalName());
            }
            frames.add(new Frame(own, look, copyFor, ""));
            for (String name : changedLayout(block, frames)) {
                if (name.equals("indent") && !keepsIndent && hasLeftIndent(own)) {
                    Spellings.remove(look, "leftIndent");
                }
                Spellings.take(look, name, exported);
            }
        }
    }

    /*
     * Returns whether a padding or a margin indents an element. Texts that earlier releases have imported lack that indent,
     * and so do the blocks that were split off in them. So it stays unless the user removes it.
     */
    private boolean hasLeftIndent(Element element) {
        if (!own(element).layout().has("indent")) {
            return false;
        }
        Element other = Spellings.copy(element);
        Spellings.remove(other, "leftIndent");
        return !own(other).layout().has("indent");
    }

    private static boolean isRepeatable(Element own) {
        return own.hasText() && !own.is("figure, figcaption, caption, legend");
    }

    private List<String> changedLayout(LocatedBlock block, List<Frame> frames) {
        JsonObject layout = Frame.inside(frames, Inherited.NOTHING, column.rules).layout();
        return Spellings.differences(layout, block.attributes).stream().filter(LocatedBlock.LAYOUT::contains).toList();
    }

    /* The style for a space at the end of a burst would otherwise stay forever. */
    private static Frame exported(LocatedBlock block) {
        Element own = Objects.requireNonNull(block.own);
        Element look = Spellings.copy(own);
        Spellings.remove(look, "preservesSpace");
        return new Frame(own, look, null, "");
    }
}
