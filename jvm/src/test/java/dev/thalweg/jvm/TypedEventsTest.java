package dev.thalweg.jvm;

import static dev.thalweg.testkit.async.Futures.get;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.thalweg.dds.cell.CellEvent;
import dev.thalweg.dds.directory.DirectoryEvent;
import dev.thalweg.dds.map.MapEvent;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.dds.string.StringEvent;
import dev.thalweg.dds.tree.TreeEvent;
import dev.thalweg.eventgraph.ListChange;
import dev.thalweg.eventgraph.RichText;
import dev.thalweg.eventgraph.RowChange;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.tree.TreeTypes;
import dev.thalweg.platform.Subscription;
import dev.thalweg.schema.Codecs;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.schema.TypedCell;
import dev.thalweg.schema.TypedMap;
import dev.thalweg.schema.TypedTree;
import dev.thalweg.text.CollaborativeText;
import dev.thalweg.text.TextEdit;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The events of one structure, and subscriptions that follow the value of a document. */
class TypedEventsTest {
    record Order(String article, int amount) {}

    record Shop(SharedMap map, SharedString notes, TypedTree<Order> order, TypedMap<String> names,
            TypedMap<String> files, TypedCell<String> title) {}

    private static final DocumentType<Shop> TYPE = DocumentType.of(parts -> new Shop(
            parts.object("map", SharedMap.TYPE), parts.object("notes", SharedString.TYPE),
            parts.tree("order", TreeTypes.of("shop", Order.class)), parts.map("names", Codecs.STRING),
            parts.directory("files", Codecs.STRING), parts.cell("title", Codecs.STRING)));

    private final InMemoryService service = ThalwegClient.inMemory();
    private final ThalwegClient ada = service.client("Ada");
    private final ThalwegClient bob = service.client("Bob");
    private final SharedDocument<Shop> his = bob
            .open("shop", TYPE, shop -> shop.order().initialize(new Order("Sand", 1))).join();
    private final List<Object> heard = new CopyOnWriteArrayList<>();

    @AfterEach
    void close() {
        service.close();
    }

    @Test
    void eachStructureReportsTheEventsOfOneClass() throws Exception {
        var hers = get(ada.open("shop", TYPE));
        hers.subscribe(Shop::map, MapEvent.ValueChanged.class, event -> heard.add(event.key() + " " + event.local()));
        hers.subscribe(Shop::notes, StringEvent.SequenceDelta.class, event -> heard.add(event.edits().size()));
        hers.subscribe(Shop::order, TreeEvent.NodeChanged.class, event -> heard.add(event.keys()));
        hers.subscribe(Shop::names, MapEvent.ValueChanged.class, event -> heard.add(event.key()));
        hers.subscribe(Shop::files, DirectoryEvent.ValueChanged.class, event -> heard.add(event.key()));
        hers.subscribe(Shop::title, CellEvent.class, heard::add);
        hers.edit(shop -> shop.map().set("own", JsonValue.of(1)));
        hers.edit(shop -> shop.map().clear());
        get(service.settled());
        his.edit(shop -> shop.map().set("remote", JsonValue.of(2)));
        his.edit(shop -> shop.notes().insertText(0, "words"));
        his.edit(shop -> shop.order().root().set("amount", 2));
        his.edit(shop -> shop.names().set("name", "Bob"));
        his.edit(shop -> shop.files().set("file", "plan"));
        his.edit(shop -> shop.title().set("Shop"));
        get(service.settled());
        assertThat(heard).containsExactly("own true", "own true", "remote false", 1, List.of("amount"), "name", "file",
                new CellEvent.ValueChanged(JsonValue.of("Shop"), false));
    }

    @Test
    void localFirstDocumentsReportTheirChanges() throws Exception {
        get(ada.openText("text")).subscribe(RichText::collaborative, CollaborativeText.Changed.class,
                event -> heard.addAll(event.edits()));
        get(ada.openList("list", Codecs.STRING)).subscribe(list -> list, ListChange.Insert.class, heard::add);
        get(ada.openTables("tables")).subscribe(tables -> tables, RowChange.InsertRow.class,
                change -> heard.add(change.table()));
        get(bob.openText("text")).edit(text -> text.insert(0, "words"));
        get(bob.openList("list", Codecs.STRING)).edit(list -> list.insert(0, "tea"));
        get(bob.openTables("tables"))
                .edit(tables -> tables.table("orders", RecordCodecs.of(Order.class)).upsert("1", new Order("Sand", 1)));
        get(service.settled());
        assertThat(heard).containsExactlyInAnyOrder(new TextEdit.Insert("words"),
                new ListChange.Insert(0, JsonValue.of("tea")), "orders");
    }

    /* The binding of a text area edits on the client's thread, but outside of `edit`. */
    @Test
    void whatAnEditorWritesToALocalFirstTextIsSentAndReported() throws Exception {
        var hers = get(ada.openText("text"));
        var other = get(bob.openText("text"));
        get(service.settled());
        hers.subscribe(text -> heard.add(text.text()));
        hers.follow(text -> {
            text.collaborative().apply(List.of(new TextEdit.Insert("typed")));
            return () -> {};
        });
        get(service.settled());
        assertThat(other.<String>read(RichText::text)).isEqualTo("typed");
        assertThat(heard).containsExactly("typed");
    }

    @Test
    void theListenerMovesToADocumentThatIsLoadedAgainUntilItIsCancelled(@TempDir Path folder) throws Exception {
        var hers = get(ada.openExisting("shop", TYPE, folder));
        hers.follow(shop -> {
            if (!heard.isEmpty()) {
                throw new IllegalStateException("it does not affect the others");
            }
            return () -> {};
        });
        Subscription keys = hers.subscribe(Shop::map, MapEvent.ValueChanged.class, event -> heard.add(event.key()));
        SharedMap before = hers.read(Shop::map);
        hers.disconnect();
        hers.edit(shop -> shop.map().set("discarded", JsonValue.of(1)));
        get(hers.discardPending());
        hers.connect();
        assertThat(hers.<SharedMap>read(Shop::map)).isNotSameAs(before);
        his.edit(shop -> shop.map().set("later", JsonValue.of(1)));
        get(service.settled());
        keys.cancel();
        hers.edit(shop -> shop.map().set("unheard", JsonValue.of(1)));
        assertThat(heard).containsExactly("discarded", "later");
    }

    @Test
    void followEndsEachSubscriptionOnce(@TempDir Path folder) throws Exception {
        var hers = get(ada.openExisting("shop", TYPE, folder));
        hers.disconnect();
        hers.edit(shop -> shop.notes().insertText(0, "draft"));
        Subscription following = hers.follow(shop -> {
            String text = shop.notes().getText();
            heard.add("start " + text);
            return () -> heard.add("end " + text);
        });
        assertThatThrownBy(() -> hers.follow(shop -> {
            heard.add("thrown");
            throw new IllegalArgumentException("no such part");
        })).hasMessage("no such part");
        get(hers.discardPending());
        hers.close();
        following.cancel();
        get(service.settled());
        assertThat(heard).containsExactly("start draft", "thrown", "end draft", "start ", "end ");
    }
}
