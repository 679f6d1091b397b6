package dev.thalweg.container;

import static dev.thalweg.container.MarkedEdit.get;
import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.dds.ChannelType;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.json.JsonValue;
import dev.thalweg.rules.EditRule;
import dev.thalweg.schema.DataTypes;
import dev.thalweg.schema.DocumentType;
import java.util.function.IntConsumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What many rejections in a row cost. */
class RejectionRunTest {
    private final Rig rig = new Rig(MarkedEdit.SCHEMA, DataTypes.all().toArray(ChannelType<?>[]::new));
    private final RejectingFront front = new RejectingFront(rig);
    private final Device.Program program = new Device(rig, MarkedEdit.SCHEMA).open(true);
    private final Rig.Peer author = rig.join();
    private final Rig.Peer other = rig.join();

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void othersSeeTheAuthorJoinOnce(boolean stored) {
        Container container = stored ? program.container() : author.container;
        int before = joins();
        offline(container, 60, i -> get(container, SharedMap.TYPE).set("row" + i, value(i % 3 != 0)));
        assertThat(front.rejections).isEqualTo(40);
        assertThat(joins() - before).isEqualTo(1);
        assertThat(get(other.container, SharedMap.TYPE).size()).isEqualTo(20);
        assertThat(container.dirty()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void eachEditIsSentAtMostThreeTimesOnAverage(boolean resumes) {
        front.resumes = resumes;
        offline(author.container, 200,
                i -> get(author.container, SharedMap.TYPE).set("row" + i, value(i < 100 || i % 10 == 0)));
        assertThat(front.rejections).isEqualTo(110);
        assertThat(front.received).isLessThanOrEqualTo(3 * 200);
        assertThat(get(other.container, SharedMap.TYPE).size()).isEqualTo(90);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aLongRunOfKeysAtOnePlaceIsDecidedTogether(boolean stored) {
        Container container = stored ? program.container() : author.container;
        SharedString text = get(container, SharedString.TYPE);
        offline(container, 1, i -> text.insertText(0, "[]"));
        front.forbidden = batch -> batch.contains("§");
        offline(container, 301, i -> {
            if (i == 300) {
                text.insertText(text.getLength(), " elsewhere");
            } else if (i > 20 && i % 10 == 0) {
                text.removeText(text.getLength() - 2, text.getLength() - 1);
            } else {
                text.insertText(text.getLength() - 1, "§");
            }
        });
        assertThat(front.rejections).isEqualTo(RejectedTyping.SEPARATE_KEYS + 1);
        assertThat(get(other.container, SharedString.TYPE).getText()).isEqualTo("[] elsewhere")
                .isEqualTo(text.getText());
    }

    @Test
    void permittedKeysBetweenRejectedOnesStay() {
        SharedString text = get(author.container, SharedString.TYPE);
        front.forbidden = batch -> batch.contains("§");
        offline(author.container, 120, i -> text.insertText(i, i % 12 == 11 ? "k" : "§"));
        assertThat(get(other.container, SharedString.TYPE).getText()).isEqualTo("k".repeat(10));
    }

    @Test
    void keysThatAreRejectedTogetherForAnotherReasonAreDecidedSeparately() {
        rig.service.rule(EditRule.of(DocumentType.of(MarkedEdit.SCHEMA), id -> true, edit -> {
            String after = get(edit.after(), SharedString.TYPE).getText();
            if (after.contains("§") || after.contains("!")) {
                edit.reject(after.contains("§") ? "No section signs" : "No shouting");
            }
        }));
        String keys = "§".repeat(RejectedTyping.SEPARATE_KEYS) + "calm! down";
        int before = joins();
        offline(author.container, keys.length(),
                i -> get(author.container, SharedString.TYPE).insertText(i, keys.substring(i, i + 1)));
        assertThat(get(other.container, SharedString.TYPE).getText()).isEqualTo("calm down");
        assertThat(joins() - before).isEqualTo(1);
    }

    @Test
    void reconnectsIfTheServiceHasIgnoredAProposal() {
        rig.service.advance(1_000);
        String clientId = author.container.clientId();
        get(author.container, SharedMap.TYPE).set("row", value(true));
        author.container.propose("colour", JsonValue.of("teal"));
        rig.service.advance(20_000);
        assertThat(author.container.clientId()).isNotNull().isNotEqualTo(clientId);
    }

    private int joins() {
        rig.service.advance(1_000);
        return (int) other.events(ContainerEvent.QuorumChanged.class).stream()
                .filter(ContainerEvent.QuorumChanged::present).count();
    }

    private static JsonValue value(boolean forbidden) {
        return JsonValue.of(forbidden ? "forbidden" : "fine");
    }

    private void offline(Container container, int count, IntConsumer edit) {
        container.disconnect();
        for (int i = 0; i < count; i++) {
            edit.accept(i);
            container.flush();
        }
        container.connect();
        rig.service.advance(60_000);
    }
}
