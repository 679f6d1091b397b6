package dev.thalweg.embedded;

import static dev.thalweg.embedded.Services.get;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.thalweg.container.ChannelTypes;
import dev.thalweg.container.ConnectionState;
import dev.thalweg.container.Container;
import dev.thalweg.container.ContainerEvent;
import dev.thalweg.container.ContainerOptions;
import dev.thalweg.container.ContainerSchema;
import dev.thalweg.container.ContainerServices;
import dev.thalweg.container.Replacement;
import dev.thalweg.container.Resolved;
import dev.thalweg.container.UnsentEdit;
import dev.thalweg.container.UnsentWork;
import dev.thalweg.container.internal.NamedDocuments;
import dev.thalweg.container.internal.device.StoredContainer;
import dev.thalweg.dds.Handle;
import dev.thalweg.dds.SharedObject;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.dds.tree.FieldSchema;
import dev.thalweg.dds.tree.NodeSchema;
import dev.thalweg.dds.tree.SharedTree;
import dev.thalweg.dds.tree.TreeContent;
import dev.thalweg.dds.tree.TreeNode;
import dev.thalweg.dds.tree.TreeSchema;
import dev.thalweg.driver.DocumentService;
import dev.thalweg.driver.ServiceEndpoint;
import dev.thalweg.driver.SocketIoServiceFactory;
import dev.thalweg.driver.TokenProvider;
import dev.thalweg.driver.internal.DocumentUrl;
import dev.thalweg.json.JsonNull;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.JvmPlatform;
import dev.thalweg.jvm.TokenIssuer;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.platform.Platform;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.protocol.SequencedMessage;
import dev.thalweg.replication.MemoryJournal;
import dev.thalweg.replication.internal.DeviceStore;
import dev.thalweg.server.Limit;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tabs with one store edit a document at a real service, and are disconnected and killed. Meanwhile the schema of the tree
 * is upgraded, the login expires, and the service deletes old operations. Every stored edit must be in the document
 * exactly once in the end. The only exception: after the deletion, an edit of a tree or string that has changed at the
 * service may be handed over, with a document that shows it.
 */
/* The seed fixes the steps but not the timing of the sockets, so a failure prints its steps. */
class StoredServiceRandomTest {
    /* A case takes seconds, because the service keeps operations for at least one. */
    private static final int CASES = Math.max(2, Integer.getInteger("thalweg.stored.cases", 0) / 20);
    private static final int FIRST = Integer.getInteger("thalweg.stored.seed", 0);
    private static final int STEPS = 120;
    private static final Pattern MARK = Pattern.compile("Q\\d{4}Q");
    private static final int MARK_LENGTH = 6;
    private static final String TREE = "tree";
    private static final String TEXT = "text";
    /** The map, whose keys are marks. Its values are numbers, or handles of strings and attachments. */
    private static final String MAP = "map";
    private static final ContainerSchema SCHEMA = ContainerSchema.builder().object(TREE, SharedTree.TYPE)
            .object(TEXT, SharedString.TYPE).object(MAP, SharedMap.TYPE).build();

    private static EmbeddedService service;

    @BeforeAll
    static void start(@TempDir Path folder) throws Exception {
        // Operations are deleted only up to the checkpoint, which is written when a document is unloaded.
        service = Services.builder().folder(folder).retention(Duration.ofSeconds(1))
                .settings(settings -> settings.withLimits(
                        settings.limits().with(Limit.SUMMARY_IDLE_TIME, 50).with(Limit.DOCUMENT_IDLE_TIME, 500)))
                .start();
    }

    @AfterAll
    static void stop() throws Exception {
        service.close();
    }

    static IntStream seeds() {
        return IntStream.range(FIRST, FIRST + CASES);
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void everyStoredEditArrivesOnce(int seed) throws Exception {
        try (JvmPlatform platform = new JvmPlatform()) {
            Run run = new Run(platform, seed);
            try {
                run.go();
            } catch (RuntimeException | AssertionError e) {
                throw new AssertionError("seed " + seed + ": " + e.getMessage() + "\n"
                        + get(platform.call(() -> String.join("; ", run.log))), e);
            }
        }
    }

    private static final class Edit {
        final String mark;
        /** The key of an initial object, or that of the handle of a string in the map. */
        final String structure;
        /** What the structure contained for its author. */
        final String seen;
        boolean stored;
        boolean sent;
        /** Whether its author has received the acknowledgement, and has stored it. */
        boolean settled;
        boolean attachment;
        /** Null unless it was handed over. Otherwise the edits that may have changed its structure by then. */
        @Nullable
        List<Edit> rivals;

        Edit(String mark, String structure, String seen) {
            this.mark = mark;
            this.structure = structure;
            this.seen = seen;
        }
    }

    private static final class Run {
        final List<String> log = new ArrayList<>();
        private final JvmPlatform platform;
        private final Random chance;
        private final String id;
        private final ServiceEndpoint endpoint = ServiceEndpoint.at(service.address(), "acme");
        /* Clients ask for such short-lived tokens before each request, so they notice the end of a login at once. */
        private final TokenProvider tokens = new TokenIssuer("acme", Services.KEY).withLifetime(Duration.ofSeconds(29))
                .provider(JsonObject.of("id", JsonValue.of("ada")), Scopes.ALL);
        private final MemoryJournal disk = new MemoryJournal();
        private final Map<String, Tab> claims = new HashMap<>();
        private final List<Tab> tabs = new ArrayList<>();
        private final Map<String, Edit> edits = new LinkedHashMap<>();
        private final List<String> violations = new ArrayList<>();
        /* The contents of the documents that were handed over. */
        private final StringBuilder shown = new StringBuilder();
        /* The client of another user. While it is connected, the service writes no summary and deletes nothing. */
        private Container other;
        private boolean loggedIn = true;
        private boolean deleted;

        Run(JvmPlatform platform, int seed) {
            this.platform = platform;
            chance = new Random(seed);
            id = "board-" + seed;
            other = load();
        }

        void go() throws InterruptedException {
            Tab first = get(platform.call(this::open));
            until(() -> first.container() != null);
            get(platform.<Boolean>ask(stored -> Objects.requireNonNull(first.stored).whenStored(stored)));
            int expiry = chance.nextInt(STEPS);
            int deletion = STEPS / 4 + chance.nextInt(STEPS / 2);
            for (int step = 0; step < STEPS; step++) {
                if (step == expiry) {
                    expireLogin();
                }
                if (step == deletion) {
                    deleteOperations();
                }
                get(platform.run(this::act));
                // Varies how far the messages of a step get before the next one.
                Thread.sleep(chance.nextInt(4) == 0 ? chance.nextInt(60) : 0);
            }
            Tab last = get(platform.call(() -> {
                tabs.forEach(Tab::kill);
                loggedIn = true;
                return open();
            }));
            until(() -> isIdle(last) && !other.dirty());
            Container result = load();
            until(() -> Objects.requireNonNull(last.container()).sequenceNumber() >= result.sequenceNumber());
            get(platform.run(() -> check(result, Objects.requireNonNull(last.container()))));
            for (Edit edit : edits.values()) {
                Handle blob = get(platform.<@Nullable Handle>call(() -> Handle.read(map(result).get(edit.mark))));
                if (edit.attachment && blob != null) {
                    assertThat(get(platform.<byte[]>ask(bytes -> result.readBlob(blob, bytes))))
                            .asString(StandardCharsets.UTF_8).isEqualTo(edit.mark);
                }
            }
        }

        /* Whether a tab has sent or handed over everything, also for the other tabs. */
        private boolean isIdle(Tab tab) {
            Container container = tab.container();
            List<String> streams = new ArrayList<>();
            disk.streams(DeviceStore.LOG, Outcome.then(Outcome.ignored(), streams::addAll));
            boolean[] sent = {false};
            new DeviceStore(disk, "the disk", platform.platform().ids(), new ArrayList<>())
                    .requireSent(Outcome.then(Outcome.ignored(), all -> sent[0] = true));
            return container != null && container.connectionState() == ConnectionState.CONNECTED && !container.dirty()
                    && streams.size() == 1 && sent[0];
        }

        private void check(Container result, Container last) {
            for (Edit edit : edits.values()) {
                int count = count(result, edit);
                String name = edit.mark + " in " + edit.structure;
                if (count > 1 || (count == 0 && edit.stored && edit.rivals == null)) {
                    violations.add(name + " is in the document " + count + " times");
                }
                if (edit.rivals != null && edit.rivals.stream().noneMatch(rival -> count(result, rival) > 0)) {
                    violations.add(name + " was handed over, although nobody had changed its structure");
                }
                if (edit.rivals != null && count == 0 && shown.indexOf(edit.mark) < 0) {
                    violations.add(name + " is in no document that was handed over");
                }
            }
            assertThat(violations).isEmpty();
            assertThat(edits.values()).filteredOn(edit -> edit.stored).hasSizeGreaterThan(5);
            structures(result).forEach(key -> assertThat(contents(last, key)).isEqualTo(contents(result, key)));
        }

        private void handedOver(UnsentWork<Container> work) {
            structures(work.document()).forEach(key -> shown.append(contents(work.document(), key)));
            for (UnsentEdit unsent : work.edits()) {
                List<String> marks = marks(unsent.operation().toJson());
                log.add("handed over " + marks + " (" + unsent.reason() + ")");
                // An upload that has returned no handle is no edit yet.
                boolean upload = unsent.path().startsWith("/_blobs/") && unsent.operation() == JsonNull.NULL;
                if (!upload && (!deleted || marks.isEmpty())) {
                    violations.add("handed over: " + unsent);
                }
                for (String mark : marks) {
                    Edit edit = Objects.requireNonNull(edits.get(mark));
                    edit.rivals = edits.values().stream().filter(rival -> rival.sent && !rival.structure.equals(MAP)
                            && rival.structure.equals(edit.structure)
                            && (!rival.settled || (rival != edit && !edit.seen.contains(rival.mark)))).toList();
                }
            }
        }

        private void expireLogin() {
            get(platform.run(() -> {
                log.add("the login expires");
                loggedIn = false;
                tabs.forEach(Tab::cut);
                open();
            }));
            until(() -> tabs.getLast().container() == null);
        }

        /* The service writes a summary when all clients have left, and deletes the operations before it a second later. */
        private void deleteOperations() {
            until(() -> !other.dirty() && other.connectionState() == ConnectionState.CONNECTED);
            int seen = get(platform.call(() -> {
                log.add("retention");
                tabs.forEach(Tab::cut);
                // The last message that a summary covers is kept, so the tabs must miss an earlier one.
                other.object(MAP, SharedMap.TYPE).set("missed", JsonValue.of(0));
                other.object(MAP, SharedMap.TYPE).delete("missed");
                deleted = true;
                return other.sequenceNumber();
            }));
            until(() -> !other.dirty());
            get(platform.run(other::dispose));
            DocumentService document = services(platform.platform(), tokens).service().open(id);
            Callable<String> missed = () -> get(platform
                    .<List<SequencedMessage>>ask(page -> document.deltas(seen, Integer.MAX_VALUE, page))
                    .handle((page, failure) -> String.valueOf(page == null ? failure : page)));
            await().atMost(Duration.ofSeconds(90)).until(missed, answer -> answer.contains("gave 410"));
            other = load();
        }

        private void act() {
            tabs.removeIf(tab -> {
                // The page of a closed document is left.
                if (tab.stored != null && tab.container() == null) {
                    tab.kill();
                }
                return tab.killed;
            });
            int action = chance.nextInt(30);
            if (tabs.isEmpty() || (action < 3 && tabs.size() < 3)) {
                Tab tab = open();
                if (chance.nextBoolean()) {
                    note(tab, "starts offline");
                    tab.cut();
                }
                return;
            }
            Tab tab = tabs.get(chance.nextInt(tabs.size()));
            switch (action) {
                case 3, 4 -> {
                    note(tab, "is killed");
                    tab.kill();
                }
                case 5, 6 -> {
                    note(tab, "goes offline");
                    tab.cut();
                }
                case 7, 8, 9 -> {
                    note(tab, "goes online");
                    loggedIn = true;
                    tab.restore();
                }
                case 10 -> {
                    note(tab, "receives nothing");
                    tab.deaf = true;
                }
                case 11 -> {
                    tab.refusesBlobs = !tab.refusesBlobs;
                    note(tab, "has blobs refused: " + tab.refusesBlobs);
                }
                case 12 -> {
                    Edit edit = edit("other", other);
                    edit.sent = true;
                }
                case 13 -> upgrade();
                default -> editIn(tab);
            }
        }

        private void editIn(Tab tab) {
            Container container = tab.container();
            StoredContainer stored = tab.stored;
            if (container == null || stored == null) {
                return;
            }
            Consumer<Edit> store = edit -> stored.whenStored(Outcome.then(Outcome.ignored(), done -> {
                edit.stored = true;
                Container current = stored.container();
                var unused = current.subscribe(event -> {
                    if (event instanceof ContainerEvent.Saved) {
                        stored.whenStored(Outcome.then(Outcome.ignored(), saved -> edit.settled = true));
                    }
                });
            }));
            if (chance.nextInt(8) > 0) {
                store.accept(edit(name(tab), container));
                return;
            }
            Edit edit = next(name(tab) + " attaches", container, MAP);
            edit.attachment = true;
            container.uploadBlob(edit.mark.getBytes(StandardCharsets.UTF_8), Outcome.then(Outcome.ignored(), handle -> {
                map(container).set(edit.mark, handle.toJson());
                store.accept(edit);
            }));
        }

        private Edit edit(String author, Container document) {
            int kind = chance.nextInt(8);
            int position = chance.nextInt(1_000);
            List<String> strings = structures(document);
            strings.removeAll(List.of(TREE, MAP));
            Edit edit;
            if (kind < 3) {
                edit = next(author, document, TREE);
                TreeNode cards = Objects.requireNonNull(document.object(TREE, SharedTree.TYPE).root());
                cards.insert(position % (cards.size() + 1),
                        List.of(TreeContent.of(JsonObject.of("title", JsonValue.of(edit.mark)))));
            } else if (kind < 6) {
                edit = next(author, document, kind == 3 ? TEXT : strings.get(position % strings.size()));
                SharedString string = (SharedString) Objects.requireNonNull(find(document, edit.structure));
                string.insertText(position % (string.getLength() / MARK_LENGTH + 1) * MARK_LENGTH, edit.mark);
            } else if (kind == 6) {
                edit = next(author, document, MAP);
                map(document).set(edit.mark, JsonValue.of(1));
            } else {
                String key = "string" + edits.size();
                edit = next(author + " creates", document, key);
                SharedString string = document.create(SharedString.TYPE);
                string.insertText(0, edit.mark);
                map(document).set(key, document.handle(string).toJson());
            }
            return edit;
        }

        /* Adds an optional field, whose name is a mark. */
        private void upgrade() {
            Edit edit = next("other upgrades", other, TREE);
            edit.sent = true;
            SharedTree tree = other.object(TREE, SharedTree.TYPE);
            tree.upgradeSchema(treeSchema(marks(tree.schema().toJson().toJson() + edit.mark)));
        }

        private Edit next(String author, Container document, String structure) {
            Edit edit = new Edit("Q%04dQ".formatted(edits.size()), structure, contents(document, structure));
            edits.put(edit.mark, edit);
            log.add(author + " " + edit.mark + " in " + structure);
            return edit;
        }

        private Tab open() {
            Tab tab = new Tab(platform.platform(), frame -> marks(frame).stream().map(edits::get)
                    .filter(Objects::nonNull).forEach(edit -> edit.sent = true));
            tabs.add(tab);
            note(tab, "opens");
            ContainerServices services = services(tab.platform(), (request, outcome) -> {
                if (loggedIn) {
                    tokens.token(request, outcome);
                } else {
                    outcome.failed(Failure.permanent(401, "the user is not logged in"));
                }
            });
            StoredContainer.open(tab.store(disk, claims), new DocumentUrl(endpoint, id), services, SCHEMA,
                    loaded -> Container.load(services, id, SCHEMA, loaded), new Outcome<>() {
                        @Override
                        public void succeeded(StoredContainer stored) {
                            tab.stored = stored;
                            follow(tab, stored.container());
                            stored.onFailure(failure -> expect(failure.code() == 507, tab, failure));
                            stored.onUnsentWork((work, received) -> {
                                handedOver(work);
                                received.succeeded(true);
                            });
                        }

                        @Override
                        public void failed(Failure failure) {
                            expect(false, tab, failure);
                        }
                    });
            return tab;
        }

        private void follow(Tab tab, Container container) {
            var unused = container.subscribe(event -> {
                if (event instanceof ContainerEvent.Closed closed) {
                    // A replaced container is closed, too.
                    expect(closed.failure().code() == 401
                            || container != Objects.requireNonNull(tab.stored).container(), tab, event);
                } else if (event instanceof ContainerEvent.ListenerFailed
                        || event instanceof ContainerEvent.ChannelQuarantined
                        || event instanceof ContainerEvent.OperationUnreadable) {
                    expect(false, tab, event);
                }
            });
            container.replaceWhenOutdated(replacement -> {
                expect(replacement.cause() == Replacement.Cause.OUTDATED, tab, "replaced: " + replacement.cause());
                follow(tab, replacement.container());
            });
        }

        private void expect(boolean permitted, Tab tab, Object event) {
            note(tab, event.toString());
            if (!permitted) {
                violations.add(name(tab) + " " + event);
            }
        }

        private void note(Tab tab, String step) {
            log.add(name(tab) + " " + step);
        }

        private static String name(Tab tab) {
            return "tab-" + Integer.toHexString(tab.hashCode() & 0xfff);
        }

        private ContainerServices services(Platform on, TokenProvider provider) {
            return new ContainerServices(new SocketIoServiceFactory(on, endpoint, provider), on.timers(), on.ids(),
                    ChannelTypes.of(SharedTree.TYPE, SharedString.TYPE, SharedMap.TYPE),
                    ContainerOptions.DEFAULT.withBackoff(10, 100), ContainerServices.WRITER);
        }

        /* Opens the document without a store, or creates it. */
        private Container load() {
            return get(platform.<Container>ask(loaded -> NamedDocuments.open(services(platform.platform(), tokens), id,
                    SCHEMA, created -> created.object(TREE, SharedTree.TYPE).initialize(treeSchema(List.of()),
                            new TreeContent.Elements("cards", List.of())),
                    loaded)));
        }

        private void until(Callable<Boolean> condition) {
            await().atMost(Duration.ofSeconds(90)).pollInterval(Duration.ofMillis(20))
                    .until(() -> get(platform.call(condition)));
        }
    }

    private static TreeSchema treeSchema(List<String> optionalFields) {
        Map<String, FieldSchema> fields = new LinkedHashMap<>(Map.of("title", FieldSchema.required(TreeSchema.STRING)));
        optionalFields.forEach(name -> fields.put(name, FieldSchema.optional(TreeSchema.NUMBER)));
        return new TreeSchema(FieldSchema.required("cards"),
                Map.of("cards", new NodeSchema.ArrayNode(List.of("card")), "card", new NodeSchema.ObjectNode(fields)));
    }

    private static SharedMap map(Container document) {
        return document.object(MAP, SharedMap.TYPE);
    }

    private static List<String> structures(Container document) {
        List<String> keys = new ArrayList<>(List.of(TREE, TEXT, MAP));
        map(document).keys().stream().filter(key -> key.startsWith("string")).sorted().forEach(keys::add);
        return keys;
    }

    private static @Nullable SharedObject<?, ?> find(Container document, String structure) {
        Handle handle = Handle.read(map(document).get(structure));
        return handle != null && document.resolve(handle) instanceof Resolved.Structure found ? found.object()
                : document.initialObjects().get(structure);
    }

    private static String contents(Container document, String structure) {
        return switch (find(document, structure)) {
            case null -> "";
            case SharedString string -> string.getText();
            case SharedTree tree -> tree.snapshot().toJson() + marks(tree.schema().toJson().toJson());
            default -> map(document).keys().stream().sorted().toList().toString();
        };
    }

    private static int count(Container document, Edit edit) {
        return (int) marks(contents(document, edit.structure)).stream().filter(edit.mark::equals).count();
    }

    private static List<String> marks(String text) {
        return MARK.matcher(text).results().map(MatchResult::group).toList();
    }
}
