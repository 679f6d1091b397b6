package dev.thalweg.restore.internal;

import dev.thalweg.dds.SharedObject;
import dev.thalweg.dds.tree.FieldSchema;
import dev.thalweg.dds.tree.NodeSchema;
import dev.thalweg.dds.tree.SharedTree;
import dev.thalweg.dds.tree.TreeContent;
import dev.thalweg.dds.tree.TreeNode;
import dev.thalweg.json.JsonBoolean;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import dev.thalweg.restore.internal.TreeWrites.Child;
import dev.thalweg.restore.internal.TreeWrites.Field;
import dev.thalweg.restore.internal.TreeWrites.Former;
import dev.thalweg.restore.internal.TreeWrites.Location;
import dev.thalweg.restore.internal.TreeWrites.Order;
import dev.thalweg.restore.internal.TreeWrites.Presence;
import dev.thalweg.restore.internal.TreeWrites.Shape;
import dev.thalweg.restore.internal.TreeWrites.Target;
import dev.thalweg.restore.internal.TreeWrites.Version;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Reverts changes of a tree, field by field and element by element. */
final class TreeRevert implements StructureRevert {
    /** @param former null if the node goes */
    private record Step(Target target, Work work, @Nullable Former former) {
        int index() {
            return former == null || former.location() == null ? 0 : former.location().index();
        }
    }

    /* A row returns before an earlier change in it is reverted, and an element after its left neighbour. */
    private static final Comparator<Step> ORDER = Comparator
            .<Step>comparingInt(step -> -step.work.edit().sequenceNumber())
            .thenComparingInt(step -> step.work.path().size()).thenComparingInt(Step::index);

    private final SharedTree follower;
    private final TreeWrites writes = new TreeWrites();

    TreeRevert(SharedTree follower) {
        this.follower = follower;
    }

    @Override
    public void follow(List<Made> changes) {
        writes.follow(changes);
    }

    /* Only an identifier tells an undo that an element is back. */
    @Override
    public boolean conflictsWithUndo() {
        return writes.chosen.stream().filter(Presence.class::isInstance).map(target -> writes.of(target).reverted())
                .anyMatch(write -> write != null && write.former() != null
                        && !(write.former().node().shape() instanceof Shape shape && shape.identifier() != null));
    }

    @Override
    public void apply(SharedObject<?, ?> present, RevertedPlace place) {
        SharedTree tree = (SharedTree) present;
        tree.transaction(new Plan(tree, place)::run);
    }

    /** Returns the node at a path of keys and indexes, or null. */
    static @Nullable TreeNode at(SharedTree tree, List<String> path) {
        TreeNode node = tree.root();
        for (String key : path) {
            node = node == null ? null
                    : node.kind() == TreeNode.Kind.ARRAY ? node.get(Integer.parseInt(key)) : node.get(key);
        }
        return node;
    }

    private static List<String> pathOf(TreeNode node) {
        List<String> path = new ArrayList<>();
        for (TreeNode each = node; each != null && each.parent() != null; each = each.parent()) {
            path.add(each.key() == null ? Integer.toString(each.index()) : String.valueOf(each.key()));
        }
        Collections.reverse(path);
        return path;
    }

    private final class Plan {
        private final SharedTree tree;
        private final RevertedPlace place;
        private final List<Step> steps = new ArrayList<>();
        /* The nodes of the edited tree, by the ids of elements. */
        private final Map<Object, TreeNode> elements = new HashMap<>();
        /* The nodes that go, with their ids. */
        private final Map<TreeNode, Object> going = new LinkedHashMap<>();
        /* The elements whose moves have been reverted, and the moves of the others. */
        private final Set<Object> movedBack = new HashSet<>();
        private final Map<Object, Work> stranded = new HashMap<>();

        Plan(SharedTree tree, RevertedPlace place) {
            this.tree = tree;
            this.place = place;
            Set<List<Object>> located = Collections.newSetFromMap(new IdentityHashMap<>());
            for (Target target : writes.chosen) {
                keep(writes.of(target).obstacle());
                Writes.Write<Former> write = writes.of(target).reverted();
                Former former = write == null ? null : write.former();
                if (write != null) {
                    steps.add(new Step(target, write.work(), former));
                    locate(subjectOf(target));
                }
                if (former != null) {
                    locateAll(former.node());
                    if (former.location() != null && located.add(former.siblings())) {
                        locate(former.location().array());
                        former.siblings().forEach(this::locate);
                    }
                }
            }
            steps.sort(ORDER);
        }

        private static Object subjectOf(Target target) {
            return switch (target) {
                case Field field -> field.owner();
                case Presence presence -> presence.element();
                case Order order -> order.element();
            };
        }

        private void keep(@Nullable Work obstacle) {
            if (obstacle != null) {
                place.kept.add(obstacle);
            }
        }

        /* The two trees have the same paths only before the first edit. */
        private void locate(Object id) {
            if (id instanceof Child child) {
                locate(child.field().owner());
            } else if (id != TreeWrites.TOP && !elements.containsKey(id)) {
                TreeNode node = writes.node(id);
                if (node != null) {
                    elements.put(id, Objects.requireNonNull(at(tree, pathOf(node))));
                }
            }
        }

        private void locateAll(Version node) {
            locate(node.id());
            node.children().forEach(this::locateAll);
        }

        /* Returns the node with an id in the edited tree, or in the follower. */
        private @Nullable TreeNode find(Object id, SharedTree in) {
            if (id instanceof Child child) {
                TreeNode node = value(child.field(), in);
                return node != null && TreeWrites.shape(node).equals(child.shape()) ? node : null;
            }
            TreeNode node = in == follower ? writes.node(id) : elements.get(id);
            return node != null && node.status() == TreeNode.Status.IN_DOCUMENT ? node : null;
        }

        private @Nullable TreeNode value(Field field, SharedTree in) {
            if (field.owner() == TreeWrites.TOP) {
                return in.root();
            }
            TreeNode owner = find(field.owner(), in);
            return owner == null ? null : owner.get(field.key());
        }

        void run() {
            steps.stream().filter(step -> step.former == null).forEach(this::decideRemoval);
            for (Step step : steps) {
                try {
                    switch (step.target) {
                        case Field field -> field(field, step);
                        case Presence presence -> bringBack(presence.element(), step);
                        case Order order -> moveBack(order.element(), step);
                    }
                } catch (IllegalArgumentException e) {
                    place.omit("the value at " + step.work.path() + ", which does not fit the present schema: "
                            + e.getMessage());
                }
            }
            going.forEach(this::remove);
        }

        /* An object or an array that a change has created stays for the later work in it. Only its own content goes. */
        private void decideRemoval(Step step) {
            TreeNode node = step.target instanceof Field field ? value(field, tree)
                    : find(subjectOf(step.target), tree);
            if (node == null) {
                return;
            } else if (step.target instanceof Presence presence) {
                going.put(node, presence.element());
            } else if (step.target instanceof Field field && kindOf(field) == FieldSchema.Kind.OPTIONAL) {
                Child id = new Child(field, TreeWrites.shape(node));
                if (node.kind() == TreeNode.Kind.LEAF || laterWorkIn(id).isEmpty()) {
                    going.put(node, id);
                }
            }
        }

        private FieldSchema.Kind kindOf(Field field) {
            TreeNode owner = field.owner() == TreeWrites.TOP ? null : find(field.owner(), tree);
            FieldSchema schema = owner == null ? tree.schema().root()
                    : tree.schema().nodes().get(owner.type()) instanceof NodeSchema.ObjectNode object
                            ? object.fields().get(field.key()) : null;
            return schema == null ? FieldSchema.Kind.OPTIONAL : schema.kind();
        }

        private boolean goes(@Nullable TreeNode node) {
            TreeNode above = node;
            while (above != null && !going.containsKey(above)) {
                above = above.parent();
            }
            return above != null;
        }

        private void field(Field field, Step step) {
            TreeNode owner = field.owner() == TreeWrites.TOP ? null : find(field.owner(), tree);
            TreeNode node = value(field, tree);
            if (owner == null && field.owner() != TreeWrites.TOP || goes(node == null ? owner : node)) {
                return;
            }
            if (step.former == null) {
                if (owner != null && node != null && node.kind() == TreeNode.Kind.LEAF
                        && kindOf(field) == FieldSchema.Kind.REQUIRED) {
                    blank(owner, field.key(), node.value(), step);
                }
            } else if (node == null || !TreeWrites.shape(node).equals(step.former.node().shape())) {
                Version wanted = missing(step.former.node());
                Child replaced = node == null ? null : new Child(field, TreeWrites.shape(node));
                if (owner == null) {
                    tree.setRoot(content(wanted));
                } else {
                    owner.set(field.key(), content(wanted));
                }
                if (replaced != null) {
                    discard(replaced);
                }
                bind(wanted, Objects.requireNonNull(value(field, tree)));
            }
        }

        /* A form has the same values in the required fields of an object that it creates. */
        private void blank(TreeNode owner, String key, JsonValue value, Step step) {
            JsonValue blank = value instanceof JsonString ? JsonValue.of("")
                    : value instanceof JsonBoolean ? JsonValue.of(false) : null;
            if (blank == null) {
                place.omit("the value at " + step.work.path() + ", whose field cannot be empty");
            } else if (!blank.equals(value)) {
                owner.set(key, TreeContent.of(blank));
            }
        }

        private void bringBack(Object element, Step step) {
            TreeNode array = step.former == null || find(element, tree) != null ? null : arrayOf(step);
            if (step.former != null && array != null) {
                Version wanted = missing(step.former.node());
                bind(wanted, array.insert(gap(step, array), List.of(content(wanted))).get(0));
            }
        }

        private void moveBack(Object element, Step step) {
            TreeNode node = find(element, tree);
            if (node == null) {
                keep(remover(element));
                return;
            }
            stranded.put(element, step.work);
            TreeNode array = going.containsKey(node) ? null : arrayOf(step);
            if (array != null && node.contains(array)) {
                place.omit("the place of the element at " + step.work.path() + ", which is inside that element now");
            } else if (array != null) {
                TreeNode source = Objects.requireNonNull(node.parent());
                int gap = gap(step, array);
                if (!source.equals(array) || gap != node.index()) {
                    array.move(gap, source, node.index(), node.index() + 1);
                }
                stranded.remove(element);
                if (!goes(array)) {
                    movedBack.add(element);
                }
            }
        }

        /* Returns the array to which an element returns, or null if that is gone. */
        private @Nullable TreeNode arrayOf(Step step) {
            Object id = location(step).array();
            TreeNode array = find(id, tree);
            if (array == null) {
                keep(remover(id));
            }
            return array;
        }

        private static Location location(Step step) {
            return Objects.requireNonNull(Objects.requireNonNull(step.former).location());
        }

        private @Nullable Work remover(Object id) {
            return writes.of(id instanceof Child child ? child.field() : new Presence(id)).later();
        }

        /* It is behind the nearest element that was to its left, and that no later change has moved. */
        private int gap(Step step, TreeNode array) {
            List<Object> siblings = Objects.requireNonNull(step.former).siblings();
            for (int i = location(step).index() - 1; i >= 0; i--) {
                TreeNode sibling = find(siblings.get(i), tree);
                if (sibling != null && array.equals(sibling.parent())
                        && writes.of(new Order(siblings.get(i))).later() == null) {
                    return sibling.index() + 1;
                }
            }
            return 0;
        }

        /* Leaves out the elements that are elsewhere in the tree. */
        private Version missing(Version node) {
            return new Version(node.id(), node.key(), node.kind(), node.shape(), node.children().stream()
                    .filter(child -> child.key() != null || find(child.id(), tree) == null).map(this::missing)
                    .toList());
        }

        private TreeContent content(Version node) {
            if (!(node.shape() instanceof Shape shape)) {
                return TreeContent.of(place.value((JsonValue) node.shape()));
            } else if (node.kind() == TreeNode.Kind.ARRAY) {
                return new TreeContent.Elements(shape.type(), node.children().stream().map(this::content).toList());
            }
            Map<String, TreeContent> fields = new LinkedHashMap<>();
            node.children().forEach(child -> fields.put(String.valueOf(child.key()), content(child)));
            return new TreeContent.Fields(shape.type(), fields);
        }

        private void bind(Version version, TreeNode copy) {
            if (version.key() == null) {
                elements.put(version.id(), copy);
            }
            for (int i = 0; i < version.children().size(); i++) {
                Version child = version.children().get(i);
                bind(child, Objects.requireNonNull(child.key() == null ? copy.get(i) : copy.get(child.key())));
            }
        }

        private void remove(TreeNode node, Object id) {
            TreeNode parent = node.parent();
            if (node.status() != TreeNode.Status.IN_DOCUMENT || goes(parent)) {
                return;
            }
            discard(id);
            if (parent == null) {
                tree.setRoot(null);
            } else if (id instanceof Child child) {
                parent.remove(child.field().key());
            } else {
                parent.remove(node.index(), node.index() + 1);
            }
        }

        private void discard(Object id) {
            TreeNode node = find(id, follower);
            if (node != null) {
                List<String> path = pathOf(node);
                laterWorkIn(id).forEach(work -> place.discarded.add(new RevertedPlace.Discarded(work, path)));
            }
        }

        private List<Work> laterWorkIn(Object id) {
            List<Work> found = new ArrayList<>();
            TreeNode node = find(id, follower);
            if (node == null) {
                return found;
            }
            // As for a late removal, a new position in the same array does not count.
            Writes<Former> moves = writes.of(new Order(id));
            Work move = moves.later();
            if (move != null && moves.beforeLater() instanceof Location before
                    && !Objects.equals(find(before.array(), follower), node.parent())) {
                found.add(move.having(node.toJson()));
            }
            collect(node, id, null, found);
            return found;
        }

        /** @param covered the user whose work above the node has been found with all its content, or null */
        private void collect(TreeNode node, Object id, @Nullable JsonValue covered, List<Work> found) {
            if (node.kind() == TreeNode.Kind.LEAF) {
                found.addAll(place.later.behind(node.value()));
                return;
            }
            if (TreeWrites.shape(node) instanceof Shape shape && shape.identifier() != null) {
                found.addAll(place.later.about(shape.identifier()));
            }
            for (TreeNode child : node.children()) {
                String key = child.key();
                Object inner = key == null ? writes.id(child) : new Child(new Field(id, key), TreeWrites.shape(child));
                if (!movedBack.contains(inner)) {
                    Work work = key != null ? writes.of(new Field(id, key)).later() : placer(inner);
                    if (work != null && !work.userId().equals(covered)) {
                        found.add(work.having(child.toJson()));
                    }
                    collect(child, inner, work == null ? covered : work.userId(), found);
                }
            }
        }

        private @Nullable Work placer(Object element) {
            Work inserted = writes.of(new Presence(element)).later();
            Work moved = writes.of(new Order(element)).later();
            return inserted != null ? inserted : moved != null ? moved : stranded.get(element);
        }
    }
}
