package dev.thalweg.container;

import static dev.thalweg.container.MarkedEdit.get;
import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.container.Device.Program;
import dev.thalweg.container.internal.device.TabWork;
import dev.thalweg.dds.ChannelType;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.loopback.internal.LoopbackLink;
import dev.thalweg.platform.Subscription;
import dev.thalweg.schema.internal.DataTypes;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The list of returned work also has the edits that cannot be sent: in memory, in a tab and on a device. */
class ListedUnsentEditsTest {
    private final Rig rig = new Rig(MarkedEdit.SCHEMA, DataTypes.all().toArray(ChannelType<?>[]::new));
    private final Device device = new Device(rig, MarkedEdit.SCHEMA);
    private List<ReturnedWork<Container>> listed = List.of();

    private void watch(Container container) {
        listed = List.of();
        Subscription _ = container.watchReturnedWork(all -> listed = all);
    }

    private List<ReturnedItem> items() {
        return listed.stream().flatMap(work -> work.items().stream()).toList();
    }

    private List<String> paths() {
        return items().stream().map(item -> item.edits().get(0).path()).toList();
    }

    /* Edits a text and a map offline, while another document gets the id. Returns the paths of the resulting items. */
    private List<String> lose(Container container, LoopbackLink link) {
        SharedString text = get(container, SharedString.TYPE);
        SharedMap map = get(container, SharedMap.TYPE);
        link.cut();
        rig.service.settle();
        text.insertText(0, "mine");
        container.flush();
        map.set("key", JsonValue.of(1));
        container.flush();
        rig.recreate();
        link.restore();
        rig.service.advance(60_000);
        return List.of("/", container.path(text), container.path(map));
    }

    @Test
    void aReplacementListsWhatItHasLeftOutForWatchersOnly() {
        Rig.Peer client = rig.create();
        List<Replacement> replacements = new ArrayList<>();
        List<ReturnedWork<Container>> told = new ArrayList<>();
        client.container.replaceWhenOutdated(replacements::add);
        client.container.onReturnedWork(told::add);
        watch(client.container);

        List<String> lost = lose(client.container, client.link);

        assertThat(paths()).isEqualTo(lost);
        assertThat(replacements.get(0).unsent()).hasSize(3);
        assertThat(told).isEmpty();
        assertThat(get(listed.get(0).document(), SharedString.TYPE).getText()).isEqualTo("mine");
        assertThat(items()).noneMatch(ReturnedItem::canRepeat);
        listed.get(0).dismiss();
        assertThat(listed).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aTabKeepsThemOnlyForAPageThatCanDismissThem(boolean watches) {
        var _ = rig.create();
        Tab tab = new Tab(rig, MarkedEdit.SCHEMA).open();
        List<TabWork> next = new ArrayList<>();
        tab.container().replaceWhenOutdated(replacement -> next.add(new TabWork(replacement.container(), () -> {})));
        if (watches) {
            watch(tab.container());
        }

        lose(tab.container(), tab.link);

        assertThat(next.get(0).exists()).isEqualTo(watches);
        assertThat(next.get(0).record(JsonObject.EMPTY).contains("mine")).isEqualTo(watches);
    }

    @Test
    void aStoreKeepsEachItemUntilItIsDismissed() {
        Program first = device.open(true);
        watch(first.container());
        List<String> lost = lose(first.container(), first.link);
        assertThat(paths()).isEqualTo(lost);

        items().get(2).dismiss();
        rig.service.advance(1_000);
        first.kill();
        Program second = device.open(true);
        watch(second.container());

        assertThat(paths()).isEqualTo(lost.subList(0, 2));
        assertThat(get(listed.get(0).document(), SharedString.TYPE).getText()).isEqualTo("mine");
        items().forEach(ReturnedItem::dismiss);
        rig.service.advance(1_000);
        second.kill();
        assertThat(device.open(true).receive()).isEmpty();
    }

    @Test
    void aListenerThatIsSetLaterTakesThemFromTheList() {
        Program program = device.open(true);
        watch(program.container());
        List<String> lost = lose(program.container(), program.link);

        List<UnsentEdit> received = program.receive();
        rig.service.advance(1_000);

        assertThat(received).extracting(UnsentEdit::path).isEqualTo(lost);
        assertThat(listed).isEmpty();
    }
}
