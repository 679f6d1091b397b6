package dev.thalweg.richtext;

import dev.thalweg.richtext.BlockMatch.Link;
import dev.thalweg.richtext.internal.Block;
import dev.thalweg.richtext.internal.Container;
import dev.thalweg.richtext.internal.MergedCells;
import dev.thalweg.richtext.internal.PlannedBlock;
import dev.thalweg.richtext.internal.Run;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A three-way merge: applies the differences between an original and a revised version to the stored blocks. What is
 * stored but not in the original stays, whether the format has omitted it or a user has added it since.
 */
final class Revision {
    /** Original blocks that are merged together, with the revised and the stored blocks that correspond to them. */
    private record Group(List<Block> original, List<Block> revised, List<Block> stored) {}

    private final Format format;
    private final List<Block> revised;
    private final List<Block> stored;
    private final List<Group> groups = new ArrayList<>();
    private final Paths paths = new Paths();
    /* The stored blocks that the format leaves out, and those that are in a group. */
    private final Set<Block> omitted;
    private final Set<Block> grouped = new HashSet<>();
    /* Stored blocks that were moved, by the revised block at their new place. */
    private final Map<Block, Block> moves = new HashMap<>();

    private final List<PlannedBlock> plan = new ArrayList<>();
    private final Set<List<Run>> copies = new HashSet<>();
    private int nextRevised;
    private int nextStored;

    Revision(Format format, List<Block> original, List<Block> revised, List<Block> stored) {
        this.format = format;
        this.revised = revised;
        this.stored = stored;
        List<Block> expressible = format.expressible(stored);
        omitted = new HashSet<>(stored);
        expressible.forEach(omitted::remove);
        @Nullable
        Link[] toRevised = new Link[original.size()];
        for (Link link : BlockMatch.links(original, revised, format)) {
            Arrays.fill(toRevised, link.from(), link.to(), link);
            paths.revisedToOriginal.add(revised.get(link.otherFrom()).path, original.get(link.from()).path);
        }
        @Nullable
        Link[] toStored = new Link[original.size()];
        for (Link link : BlockMatch.links(original, expressible, format)) {
            Arrays.fill(toStored, link.from(), link.to(), link);
            paths.originalToStored.add(original.get(link.from()).path, expressible.get(link.otherFrom()).path);
        }
        for (int from = 0, to = 1; from < original.size(); from = to++) {
            while (to < original.size() && (continues(toRevised[to], to) || continues(toStored[to], to))) {
                to++;
            }
            groups.add(new Group(original.subList(from, to), range(toRevised, from, to, revised),
                    range(toStored, from, to, expressible)));
            grouped.addAll(groups.getLast().stored());
        }
        findMoves();
    }

    private static boolean continues(@Nullable Link link, int index) {
        return link != null && link.from() < index;
    }

    private static List<Block> range(@Nullable Link[] links, int from, int to, List<Block> others) {
        int otherFrom = others.size();
        int otherTo = 0;
        for (int i = from; i < to; i++) {
            Link link = links[i];
            if (link != null) {
                otherFrom = Math.min(otherFrom, link.otherFrom());
                otherTo = link.otherTo();
            }
        }
        return otherTo == 0 ? List.of() : others.subList(otherFrom, otherTo);
    }

    /* A moved block is deleted and inserted, but as a copy of the stored one, with its mentions and unknown marks. */
    private void findMoves() {
        Map<List<Object>, Block> deleted = new HashMap<>();
        Set<Block> matched = new HashSet<>();
        for (Group group : groups) {
            matched.addAll(group.revised());
            if (group.revised().isEmpty() && group.original().size() == 1 && group.stored().size() == 1
                    && !group.original().getFirst().isBlank()) {
                deleted.put(content(group.original().getFirst()), group.stored().getFirst());
            }
        }
        for (Block block : revised) {
            Block source = matched.contains(block) ? null : deleted.remove(content(block));
            if (source != null) {
                moves.put(block, source);
            }
        }
    }

    private static List<Object> content(Block block) {
        return List.of(block.marker, block.runs);
    }

    /** Returns the blocks that the text is to have. */
    List<PlannedBlock> plan() {
        Set<Block> moved = new HashSet<>(moves.values());
        for (int i = 0; i < groups.size(); i++) {
            Group group = groups.get(i);
            if (!group.revised().isEmpty()) {
                while (!revised.get(nextRevised).equals(group.revised().getFirst())) {
                    insert(revised.get(nextRevised++));
                }
                nextRevised += group.revised().size();
            }
            if (group.stored().isEmpty()) {
                // If the revision changes a block that a user has deleted since, the block returns.
                if (!isUnchanged(group) || remainsAlone(i)) {
                    group.revised().forEach(this::insert);
                }
                continue;
            }
            while (!stored.get(nextStored).equals(group.stored().getFirst())) {
                keepNext();
            }
            int before = plan.size();
            if (!group.revised().isEmpty()) {
                merge(group);
            } else if (!moved.contains(group.stored().getFirst())
                    && !text(group.original()).equals(text(group.stored()))) {
                // A user has typed in a block that the revision deletes.
                group.stored().forEach(block -> plan.add(PlannedBlock.keep(block, block.path)));
            }
            skipStored(group.stored().getLast(), plan.size() > before);
        }
        revised.subList(nextRevised, revised.size()).forEach(this::insert);
        while (nextStored < stored.size()) {
            keepNext();
        }
        return InheritedFormats.apply(ExportedLabels.completed(withoutNeedlessRepairs(withOmittedInPlace())), copies,
                format);
    }

    /* The empty paragraph that only the original has before an item's image is needed when the rest of the item goes. */
    private boolean remainsAlone(int index) {
        Block original = groups.get(index).original().getFirst();
        List<Container> path = groups.get(index).revised().getFirst().path;
        return original.isBlank() && !path.isEmpty() && index + 1 < groups.size()
                && groups.get(index + 1).original().getFirst().path.equals(original.path)
                && (nextRevised == revised.size()
                        || Container.shared(path, revised.get(nextRevised).path) < path.size());
    }

    /* An unknown block between blocks that were merged cannot stay in its place, so it is copied after them. */
    private void skipStored(Block last, boolean merged) {
        while (!stored.get(nextStored++).equals(last)) {
            Block between = stored.get(nextStored);
            if (omitted.contains(between) && between.hasUnknownContent()) {
                plan.add(merged ? PlannedBlock.copy(between, plan.getLast().path)
                        : PlannedBlock.keep(between, between.path));
            }
        }
    }

    private String text(List<Block> blocks) {
        return String.join("", blocks.stream().map(block -> BlockMatch.text(block, format)).toList());
    }

    private static boolean isUnchanged(Group group) {
        return group.original().size() == 1 && group.revised().size() == 1
                && content(group.original().getFirst()).equals(content(group.revised().getFirst()));
    }

    private void merge(Group group) {
        Block original = group.original().getFirst();
        Block first = group.stored().getFirst();
        if (isUnchanged(group) && group.stored().size() == 1) {
            plan.add(PlannedBlock.keep(first, paths.of(original, group.revised().getFirst(), first)));
        } else if (original.isAtom() != first.isAtom()) {
            group.revised().forEach(this::insert);
        } else {
            plan.addAll(new WordMerge(format, paths, group.original(), group.revised(), group.stored()).plan());
        }
    }

    private void keepNext() {
        Block block = stored.get(nextStored++);
        plan.add(PlannedBlock.keep(block, block.path));
    }

    private void insert(Block block) {
        List<Container> path = paths.of(block);
        // Stored blocks that belong more closely to the previous block come first, or their container would be divided.
        while (!plan.isEmpty() && nextStored < stored.size() && !grouped.contains(stored.get(nextStored))
                && Container.shared(plan.getLast().path, stored.get(nextStored).path) > Container
                        .shared(plan.getLast().path, path)) {
            keepNext();
        }
        plan.add(PlannedBlock.copy(moves.getOrDefault(block, block), path));
        if (moves.containsKey(block)) {
            copies.add(List.copyOf(plan.getLast().runs));
        }
    }

    private boolean isOmitted(PlannedBlock planned) {
        return planned.source != null && omitted.contains(planned.source) && !planned.source.isOrphan();
    }

    /* An omitted block must neither keep a deleted container alive nor divide one. */
    private List<PlannedBlock> withOmittedInPlace() {
        List<PlannedBlock> placed = new ArrayList<>();
        int following = 0;
        for (int i = 0; i < plan.size(); i++) {
            PlannedBlock planned = plan.get(i);
            while (following < plan.size() && (following <= i || isOmitted(plan.get(following)))) {
                following++;
            }
            if (isOmitted(planned) && planned.source != null) {
                List<Container> before = placed.isEmpty() ? List.of() : placed.getLast().path;
                List<Container> after = following < plan.size() ? plan.get(following).path : List.of();
                int around = Container.shared(before, after);
                int withBefore = Container.shared(planned.path, before);
                boolean fits = withBefore >= around
                        && Math.max(withBefore, Container.shared(planned.path, after)) == planned.path.size();
                if (planned.start() == Run.NOT_STORED || !fits && !planned.source.hasUnknownContent()) {
                    continue;
                } else if (!fits) {
                    planned.path = around == 0 ? List.of() : before;
                    planned.changed = true;
                }
            }
            placed.add(planned);
        }
        return placed;
    }

    /* Repairs are stored only in outermost containers that change anyway. */
    private List<PlannedBlock> withoutNeedlessRepairs(List<PlannedBlock> all) {
        Set<Container> touched = new HashSet<>();
        Set<Block> kept = new HashSet<>(omitted);
        for (PlannedBlock planned : all) {
            if (planned.changed || planned.path.stream().anyMatch(container -> container.changed)) {
                planned.path.stream().limit(1).forEach(touched::add);
            } else if (planned.source != null) {
                kept.add(planned.source);
            }
        }
        stored.stream().filter(block -> !kept.contains(block) && !block.path.isEmpty())
                .forEach(block -> touched.add(block.path.getFirst()));
        List<PlannedBlock> result = new ArrayList<>();
        for (PlannedBlock planned : all) {
            boolean repair = planned.path.isEmpty() ? planned.changed || all.size() > 1
                    : touched.contains(planned.path.getFirst());
            for (Container container : planned.path) {
                if (container.unrepaired != null) {
                    container.entry = repair ? container.entry : container.unrepaired;
                    container.changed = repair;
                }
            }
            if (repair || planned.start() != Run.NOT_STORED) {
                result.add(planned);
            }
        }
        return MergedCells.stored(result, stored, touched);
    }
}
