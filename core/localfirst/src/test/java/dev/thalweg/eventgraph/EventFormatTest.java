package dev.thalweg.eventgraph;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.thalweg.eventgraph.internal.ByteSink;
import dev.thalweg.eventgraph.internal.ByteSource;
import dev.thalweg.eventgraph.internal.JsonBytes;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonLimits;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Supplier;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;

class EventFormatTest {
    /** A reused writer must not depend on the previous update. */
    @Test
    void aReusedWriterEncodesEachUpdateIndependently() throws ProtocolException {
        TextDocument ann = new TextDocument("ann");
        TextDocument bob = new TextDocument("bob");
        TextDocument reader = new TextDocument("reader");
        Random random = new Random(7);
        int sent = 0;
        for (int i = 0; i < 300; i++) {
            TextDocument one = random.nextBoolean() ? ann : bob;
            switch (random.nextInt(6)) {
                case 0 -> one.insert(random.nextInt(one.length() + 1), "é😀".substring(0, 1));
                case 1 -> one.insert(random.nextInt(one.length() + 1), "word ".repeat(1 + random.nextInt(90)));
                case 2 -> one.delete(0, random.nextInt(one.length() + 1) / 2);
                case 3 -> {
                    if (one.length() > 0) {
                        new RichText(new TextHistory(one)).mark(0, one.length(), "x", JsonValue.of(i), Expand.AFTER);
                    }
                }
                case 4 -> {
                    ann.merge(bob);
                    bob.merge(ann);
                }
                default -> one.insert(random.nextInt(one.length() + 1), "a");
            }
            if (ann.graph().size() > sent) {
                byte[] update = ann.encodeFrom(sent);
                assertThat(update).isEqualTo(TextDocument.load("other", ann.encode(false)).encodeFrom(sent));
                reader.merge(update);
                sent = ann.graph().size();
            }
        }
        assertThat(reader.text()).isEqualTo(ann.text());
        assertThat(reader.encode(false)).isEqualTo(ann.encode(false));
    }

    /** A malicious peer computes valid checksums. */
    @Test
    void rejectsOrToleratesDamageWithAValidChecksum() throws ProtocolException {
        TextDocument ann = new TextDocument("ann");
        TextDocument bob = new TextDocument("bob");
        Random random = new Random(5);
        for (int i = 0; i < 60; i++) {
            TextDocument one = i % 2 == 0 ? ann : bob;
            one.insert(random.nextInt(one.length() + 1), "word" + i);
            if (i % 3 == 0) {
                one.delete(random.nextInt(one.length() - 2), 2);
            }
            if (i % 5 == 0) {
                ann.merge(bob.encode(false));
                bob.merge(ann.encode(false));
            }
        }
        byte[] file = ann.encode(false);
        int accepted = 0;
        for (int at = 5; at < file.length - 4; at++) {
            for (int bit = 0; bit < 8; bit++) {
                byte[] damaged = file.clone();
                damaged[at] ^= (byte) (1 << bit);
                sign(damaged);
                TextDocument reader = new TextDocument("eve");
                reader.insert(0, "mine");
                String before = reader.text() + reader.runs();
                try {
                    reader.merge(damaged);
                    accepted++;
                    TextDocument again = new TextDocument("new");
                    again.merge(reader.encode(false));
                    assertThat(again.text()).isEqualTo(reader.text());
                    assertThat(again.encode(false)).isEqualTo(reader.encode(false));
                } catch (ProtocolException e) {
                    assertThat(reader.text() + reader.runs()).isEqualTo(before);
                }
            }
        }
        assertThat(accepted).isPositive();
    }

    /** Every value must survive a file. Damage with a valid checksum is rejected or harmless. */
    @Test
    void listsAndTablesPreserveEveryValue() throws ProtocolException {
        String deep = "[".repeat(127) + "]".repeat(127);
        JsonArray values = JsonCasts.array(JsonValue.parse("[null,true,false,0,-1,8388607,8388608,-8388608,-8388609,"
                + "2147483647,-2147483648,2147483648,0.1,-1e300,\"\",\"a\",\"\u00e9\ud83d\ude00\",\"\\ud800x\","
                + "{\"__proto__\":{},\"\":[1,[2]]}," + deep + "]"), "values");
        ListDocument list = new ListDocument("ann");
        list.insert(0, values.values());
        list.move(3, 7);
        list.set(4, JsonValue.of("set"));
        new ListUndoManager(new ListHistory(list)).undo();
        TableDocument table = new TableDocument("ann");
        for (JsonValue value : values.values()) {
            table.insert("t", "r", JsonObject.of("c", value));
            table.update("t", "r", "\u00e9", value);
            assertThat(TableDocument.load("x", table.encode()).row("t", "r")).isEqualTo(table.row("t", "r"));
        }
        table.delete("t", "r");
        assertThat(ListDocument.load("x", list.encode()).toList()).isEqualTo(list.toList());
        survivesDamage(list, () -> new ListDocument("eve"));
        survivesDamage(table, () -> new TableDocument("eve"));
    }

    private static JsonValue nested(int depth) {
        JsonValue value = JsonValue.of(1);
        for (int i = 0; i < depth; i++) {
            value = JsonArray.of(value);
        }
        return value;
    }

    @Test
    void everyAcceptedValueCanBeReadAgain() throws ProtocolException {
        JsonValue deepest = nested(128);
        TableDocument table = new TableDocument("ann");
        table.insert("t", "r", JsonObject.of("a", deepest));
        table.update("t", "r", "b", deepest);
        assertThat(TableDocument.load("bob", table.encode(true)).row("t", "r")).isEqualTo(table.row("t", "r"));
        ListDocument list = new ListDocument("ann");
        list.insert(0, deepest);
        assertThat(ListDocument.load("bob", list.encode(true)).toList()).containsExactly(deepest);
        TextDocument document = new TextDocument("ann");
        document.insert(0, "abc");
        RichText text = new RichText(new TextHistory(document));
        text.mark(0, 1, "x", deepest, Expand.NONE);
        for (EventDocument<?> each : List.of(table, list, document)) {
            each.merge(each.read(each.encode()));
            each.merge(each.read(each.eventsSince(Map.of(), Integer.MAX_VALUE)));
        }

        JsonValue deeper = nested(129);
        for (ThrowingCallable edit : List.<ThrowingCallable>of(
                () -> table.insert("t", "s", JsonObject.of("a", deeper)), () -> table.update("t", "r", "a", deeper),
                () -> list.insert(0, deeper), () -> list.insert(0, List.of(deeper)), () -> list.set(0, deeper),
                () -> text.mark(0, 1, "x", deeper, Expand.NONE))) {
            assertThatThrownBy(edit).isInstanceOf(IllegalArgumentException.class)
                    .hasMessage("a value has more than 128 nested arrays and objects");
        }
        for (EventDocument<?> each : List.of(table, list, document)) {
            List<EventRun> runs = each.eventsSince(Map.of(), Integer.MAX_VALUE);
            JsonValue events = JsonValue.parse(
                    EventRun.toJson(runs).toJson().replace(deepest.toJson(), deeper.toJson()),
                    new JsonLimits(256, 10_000));
            assertThatThrownBy(() -> each.read(EventRun.read(each.kind(), events)))
                    .isInstanceOf(ProtocolException.class)
                    .hasMessage("a value has more than 128 nested arrays and objects");
        }
    }

    /** If the counts were trusted, they would allocate more than thirty gigabytes. */
    @Test
    void falseCountsAllocateNoMemory() {
        byte[] bytes = new byte[1 << 26];
        ByteSink heads = new ByteSink(16);
        for (int i = 0; i < 127; i++) {
            JsonBytes.head(4, bytes.length - 1000, heads);
        }
        System.arraycopy(heads.toArray(), 0, bytes, 0, heads.size());
        bytes[heads.size()] = 7;
        assertThatThrownBy(() -> JsonBytes.read(new ByteSource(bytes))).isInstanceOf(ProtocolException.class);
    }

    private static void survivesDamage(EventDocument<?> document, Supplier<EventDocument<?>> empty)
            throws ProtocolException {
        byte[] file = document.encode();
        int accepted = 0;
        for (int bit = 40; bit < 8 * (file.length - 4); bit += 1 + bit % 3) {
            byte[] damaged = file.clone();
            damaged[bit / 8] ^= (byte) (1 << bit % 8);
            sign(damaged);
            EventDocument<?> reader = empty.get();
            try {
                reader.merge(reader.read(damaged));
                accepted++;
                EventDocument<?> again = empty.get();
                again.merge(again.read(reader.encode()));
                assertThat(again.encode()).isEqualTo(reader.encode());
            } catch (ProtocolException e) {
                assertThat(reader.graph().size()).as(e.getMessage()).isZero();
            }
        }
        assertThat(accepted).isPositive();
    }

    /** Only the text of such a file is read at first. Errors behind it must not be lost. */
    @Test
    void reportsInvalidEventsBehindSavedTextWhenNeeded() throws ProtocolException {
        TextDocument ann = new TextDocument("ann");
        ann.insert(0, "one two three");
        ann.delete(4, 4);
        byte[] file = ann.encode(true);
        // The chunk of events is the last in the file. It equals the file without the text after its header.
        int events = file.length - ann.encode(false).length + 4;
        byte[] damaged = file.clone();
        damaged[damaged.length - 5] = (byte) 0xC0;
        java.util.zip.CRC32 crc = new java.util.zip.CRC32();
        crc.update(damaged, events, damaged.length - 4 - events);
        for (int i = 0; i < 4; i++) {
            damaged[damaged.length - 4 + i] = (byte) (crc.getValue() >> 8 * i);
        }
        TextDocument reader = TextDocument.load("ann", damaged);
        for (int i = 0; i < 2; i++) {
            assertThat(reader.text()).isEqualTo("one three");
            assertThatThrownBy(() -> reader.insert(0, "x")).isInstanceOf(IllegalStateException.class)
                    .hasMessageContaining("damaged");
            assertThatThrownBy(reader::runs).isInstanceOf(IllegalStateException.class);
        }
        TextDocument whole = TextDocument.load("ann", file);
        whole.insert(0, "zero ");
        assertThat(whole.runs()).hasSize(1);
        assertThat(whole.text()).isEqualTo("zero one three");
    }

    /** A file has the current content, which is shown immediately; events are read when they are needed. */
    @Test
    void loadsListsAndTablesFromSavedContent() throws ProtocolException {
        ListDocument list = new ListDocument("ann");
        TableDocument table = new TableDocument("ann");
        for (int i = 0; i < 60; i++) {
            list.insert(i / 2, JsonValue.of("value " + i));
            list.move(i / 3, i / 5);
            table.insert("t" + i % 2, "r" + i % 9, JsonObject.of("c" + i % 4, JsonValue.of(i)));
        }
        table.delete("t0", "r0");
        byte[] listFile = list.encode(true);
        byte[] tableFile = table.encode(true);
        assertThat(ListDocument.load("ann", listFile).toList()).isEqualTo(list.toList());
        assertThat(TableDocument.load("ann", tableFile).rows("t0")).isEqualTo(table.rows("t0"));
        assertThat(TableDocument.load("ann", tableFile).row("t0", "r0")).isNull();
        assertThat(new ListDocument("bob").merge(listFile).changes()).hasSize(60);
        assertThat(new TableDocument("bob").merge(tableFile).changes()).isNotEmpty();

        ListDocument more = ListDocument.load("ann", listFile);
        more.set(59, JsonValue.of("last"));
        list.set(59, JsonValue.of("last"));
        assertThat(more.encode(true)).isEqualTo(list.encode(true));
        TableDocument moreRows = TableDocument.load("ann", tableFile);
        moreRows.insert("t0", "r0", JsonObject.EMPTY);
        table.insert("t0", "r0", JsonObject.EMPTY);
        assertThat(moreRows.encode(true)).isEqualTo(table.encode(true));
        assertThatThrownBy(() -> ListDocument.load("ann", listFile).get(60))
                .isInstanceOf(IllegalArgumentException.class).hasMessageContaining("the list of size 60");

        assertRejectedWhenDamaged(listFile, bytes -> ListDocument.load("ann", bytes));
        assertRejectedWhenDamaged(tableFile, bytes -> TableDocument.load("ann", bytes));
    }

    private interface Reader {
        void read(byte[] bytes) throws ProtocolException;
    }

    private static void assertRejectedWhenDamaged(byte[] file, Reader reader) {
        for (int length = 0; length < file.length; length++) {
            byte[] cut = Arrays.copyOf(file, length);
            assertThatThrownBy(() -> reader.read(cut)).isInstanceOf(ProtocolException.class);
        }
        for (int at = 0; at < file.length; at++) {
            byte[] damaged = file.clone();
            damaged[at] ^= (byte) (1 << at % 8);
            assertThatThrownBy(() -> reader.read(damaged)).as("byte %s", at).isInstanceOf(ProtocolException.class);
        }
    }

    private static void sign(byte[] file) {
        java.util.zip.CRC32 crc = new java.util.zip.CRC32();
        crc.update(file, 4, file.length - 8);
        for (int i = 0; i < 4; i++) {
            file[file.length - 4 + i] = (byte) (crc.getValue() >> 8 * i);
        }
    }
}
