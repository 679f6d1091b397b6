package dev.thalweg.container.internal;

import dev.thalweg.container.Container;
import dev.thalweg.container.ReturnedItem;
import dev.thalweg.container.ReturnedWork;
import dev.thalweg.container.UnsentEdit;
import dev.thalweg.container.internal.edits.Channel;
import dev.thalweg.container.internal.edits.EditDescriptions;
import dev.thalweg.container.internal.edits.ReturnReasons;
import dev.thalweg.container.internal.edits.StoredOperation;
import dev.thalweg.container.internal.edits.UnsentEdits;
import dev.thalweg.container.internal.work.ReturnedItems;
import dev.thalweg.container.internal.work.ReturnedState;
import dev.thalweg.dds.ChannelType;
import dev.thalweg.dds.EditPlace;
import dev.thalweg.dds.SharedObject;
import dev.thalweg.dds.internal.ChannelDriver;
import dev.thalweg.dds.internal.EncodedPlaces;
import dev.thalweg.dds.internal.PlacingKernel;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** One piece of returned work as the application sees it: the document that showed it, and its items. */
public final class ReturnedPiece {
    /** The container in which it has returned. It is the document if the state cannot be replayed. */
    final ContainerRuntime origin;
    /** Whether the present listener has received it. */
    boolean told;

    private final ReturnedStates list;
    private final ReturnedState state;
    private @Nullable Container document;
    /* It stays the same object for as long as the state has the same list of edits. */
    private @Nullable ReturnedWork<Container> work;
    private List<UnsentEdit> edits = List.of();
    /* A list of the state's edits, and those with each id in it. A status asks all items whenever the document changes. */
    private List<UnsentEdit> indexed = List.of();
    private final Map<String, List<UnsentEdit>> byId = new HashMap<>();

    ReturnedPiece(ReturnedStates list, ReturnedState state, ContainerRuntime origin) {
        this.list = list;
        this.state = state;
        this.origin = origin;
    }

    ReturnedWork<Container> work() {
        Container seen = document == null ? list.documents.apply(state.document, origin) : document;
        document = seen;
        if (work == null || edits != state.edits) {
            edits = new ArrayList<>();
            for (UnsentEdit stored : withoutDoubles(state.edits)) {
                UnsentEdit edit = withPlaces(stored, origin);
                // Items find their edits by these.
                edits.add(!edit.id().isEmpty() ? edit : UnsentEdits.with(edit, edit.places(),
                        edit.labels().with("id", JsonValue.of(list.container().submissions.ids.next()))));
            }
            state.edits = edits;
            state.indexed = 0;
            List<ReturnedItem> items = new ArrayList<>();
            ReturnedItems.of(edits).forEach(each -> items.add(new Item(each)));
            work = new ReturnedWork<>(seen, edits, items, () -> list.dismiss(state));
        }
        return work;
    }

    /** Returns an edit with the places that its operation tells, if it has none. A store has it without its container. */
    public static UnsentEdit withPlaces(UnsentEdit edit, ContainerRuntime container) {
        if (!edit.places().isEmpty() || edit.labels().has(UnsentEdits.SETTLED)
                || edit.labels().has(UnsentEdits.SECRET)) {
            return edit;
        }
        Channel channel = container.stores.resolve(edit.path());
        SharedObject<?, ?> object = channel == null ? null : channel.object();
        ChannelType<?> trees = container.types.find("https://graph.microsoft.com/types/tree");
        if (trees != null && channel == null && !container.attached() && edit.operation() instanceof JsonObject json
                && json.has("changeset")) {
            // An empty container stands for a document that may be deleted.
            object = container.create(trees);
        }
        PlacingKernel kernel = ChannelDriver.placing(object);
        List<EditPlace> places = new ArrayList<>();
        try {
            for (EditPlace place : object == null || kernel == null ? EncodedPlaces.of(edit.operation())
                    : kernel.places(ChannelDriver.read(object, edit.operation()))) {
                places.add(EditDescriptions.inPart(place, channel));
            }
        } catch (ProtocolException e) {
            // It creates the tree.
        }
        return UnsentEdits.with(edit, places, edit.labels());
    }

    private Map<String, List<UnsentEdit>> byId() {
        if (indexed != state.edits) {
            indexed = state.edits;
            byId.clear();
            indexed.forEach(edit -> byId.computeIfAbsent(edit.id(), id -> new ArrayList<>()).add(edit));
        }
        return byId;
    }

    /* An edit can lose its place, and then be withdrawn with its transaction. */
    private static List<UnsentEdit> withoutDoubles(List<UnsentEdit> all) {
        Set<String> withdrawn = new HashSet<>();
        for (UnsentEdit edit : all) {
            if (edit.labels().has(UnsentEdits.STEP) && !edit.id().isEmpty()) {
                withdrawn.add(edit.id());
            }
        }
        List<UnsentEdit> single = new ArrayList<>(all);
        single.removeIf(edit -> !edit.labels().has(UnsentEdits.STEP) && withdrawn.contains(edit.id()));
        return single;
    }

    private final class Item implements ReturnedItem {
        private final List<UnsentEdit> own;
        private final UnsentEdit cause;
        private final Set<String> ids = new LinkedHashSet<>();

        Item(List<UnsentEdit> own) {
            this.own = List.copyOf(own);
            cause = ReturnedItems.cause(own);
            own.forEach(edit -> ids.add(edit.id()));
        }

        @Override
        public List<UnsentEdit> edits() {
            return own;
        }

        @Override
        public String reason() {
            return cause.reason();
        }

        @Override
        public @Nullable String code() {
            return cause.code();
        }

        @Override
        public @Nullable EditPlace target() {
            EditPlace target = ReturnedItems.target(cause);
            if (target == null || !target.action().equals("move") || target.address() == null) {
                return target;
            }
            // A node that was moved and then removed is removed by a repetition.
            List<EditPlace> later = own.getLast().places();
            return !later.isEmpty() && later.get(0).action().equals("remove")
                    && Objects.equals(later.get(0).address(), target.address()) ? later.get(0) : target;
        }

        @Override
        public List<User> users() {
            List<User> users = new ArrayList<>();
            UnsentEdits.usersOf(own).forEach(user -> users.add(new User(StoredOperation.string(user, "id"),
                    StoredOperation.string(user, "name"), user instanceof JsonObject json && json.has("self"))));
            return users;
        }

        @Override
        public boolean canRepeat() {
            return repetition() != null;
        }

        @Override
        public boolean repeat() {
            List<Runnable> tasks = repetition();
            if (tasks == null) {
                return false;
            }
            ContainerRuntime container = list.container();
            container.late.repeating(ReturnReasons.LATE_REMOVAL.equals(code()),
                    () -> container.runTransaction(() -> tasks.forEach(Runnable::run)));
            dismiss();
            return true;
        }

        @Override
        public void dismiss() {
            ids.forEach(byId()::remove);
            indexed = new ArrayList<>(state.edits);
            indexed.removeIf(edit -> ids.contains(edit.id()));
            list.replace(state, indexed);
        }

        private @Nullable List<Runnable> repetition() {
            ContainerRuntime container = list.container();
            List<Runnable> tasks = new ArrayList<>();
            Map<PlacingKernel, List<EditPlace>> trees = new LinkedHashMap<>();
            List<UnsentEdit> present = new ArrayList<>();
            ids.forEach(id -> present.addAll(byId().getOrDefault(id, List.of())));
            for (UnsentEdit edit : present) {
                JsonObject labels = edit.labels();
                if (labels.has(UnsentEdits.SETTLED)) {
                    continue;
                }
                Channel channel = container.stores.resolve(edit.path());
                // Only a withdrawn transaction is complete. A comment would return without its row.
                if (channel == null || !channel.writable() || !labels.has(UnsentEdits.STEP) || edit.places().isEmpty()
                        || labels.has(UnsentEdits.SECRET) || labels.has(UnsentEdits.FINAL)
                        || ReturnReasons.is(ReturnReasons.PLACE_DELETED, edit)
                        || channel.key() == null && isDetached(container, channel)) {
                    return null;
                }
                PlacingKernel kernel = ChannelDriver.placing(channel.object());
                if (kernel == null) {
                    tasks.add(again(channel.object(), edit));
                } else {
                    trees.computeIfAbsent(kernel, absent -> new ArrayList<>()).addAll(edit.places());
                }
            }
            trees.forEach((kernel, places) -> tasks.add(kernel.again(places)));
            return tasks.isEmpty() || tasks.contains(null) ? null : tasks;
        }

        private static boolean isDetached(ContainerRuntime container, Channel channel) {
            container.handles.renew();
            return container.handles.isDetached(channel);
        }

        private static @Nullable Runnable again(@Nullable SharedObject<?, ?> object, UnsentEdit edit) {
            try {
                return object == null ? null : ChannelDriver.again(object, edit.operation());
            } catch (ProtocolException e) {
                return null;
            }
        }
    }
}
