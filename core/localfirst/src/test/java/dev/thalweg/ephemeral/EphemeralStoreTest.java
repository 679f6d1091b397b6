package dev.thalweg.ephemeral;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.thalweg.ephemeral.internal.EphemeralJson;
import dev.thalweg.ephemeral.internal.EphemeralOutbox;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;

class EphemeralStoreTest {
    private static final JsonValue ONE = JsonValue.of(1);
    private static final JsonValue TWO = JsonValue.of(2);

    private final EphemeralStore ann = new EphemeralStore("ann", EphemeralLimits.DEFAULT.withLifetime(10));
    private final EphemeralStore bob = new EphemeralStore("bob", EphemeralLimits.DEFAULT.withLifetime(10));

    private static EphemeralState one(EphemeralEntry entry) {
        return new EphemeralState(Map.of("n", Map.of("k", entry)), Map.of());
    }

    @Test
    void aWriteWinsOverTheValueItReplacesWhateverTheClock() throws ProtocolException {
        bob.merge(one(ann.set("n", "k", ONE, 100)));
        EphemeralEntry entry = bob.set("n", "k", TWO, 5);
        assertThat(entry).isEqualTo(new EphemeralEntry(TWO, 100, 2, "bob"));
        ann.merge(bob.state());
        assertThat(ann.get("n", "k")).isEqualTo(entry);
    }

    @Test
    void breaksTiesOfOnePeerByValue() throws ProtocolException {
        EphemeralEntry one = new EphemeralEntry(ONE, 1, 1, "x");
        EphemeralEntry two = new EphemeralEntry(TWO, 1, 1, "x");
        ann.merge(one(one));
        ann.merge(one(two));
        bob.merge(one(two));
        assertThat(bob.merge(one(one)).fresh().isEmpty()).isTrue();
        assertThat(ann.get("n", "k")).isEqualTo(bob.get("n", "k")).isEqualTo(two);
    }

    @Test
    void aLateMergeDoesNotRestoreARemovedKey() throws ProtocolException {
        EphemeralState old = one(ann.set("n", "k", ONE, 1));
        bob.merge(old);
        bob.remove("n", "k", 2);
        assertThat(bob.merge(old).changes()).isEmpty();
        assertThat(bob.get("n", "k")).isNull();
        assertThat(bob.remove("n", "k", 3)).isNull();
        assertThat(ann.merge(bob.state()).changes()).hasSize(1);
        assertThat(ann.getAll("n")).isEmpty();
    }

    @Test
    void aLateMergeDoesNotRestoreADepartedPeer() throws ProtocolException {
        EphemeralState first = one(ann.set("n", "k", ONE, 1));
        EphemeralState late = one(ann.set("n", "k", TWO, 2));
        bob.merge(first);
        bob.set("n", "mine", ONE, 1);
        EphemeralMerge left = bob.leave("ann");
        assertThat(left.changes()).hasSize(1);
        assertThat(bob.merge(late).changes()).isEmpty();
        assertThat(bob.getAll("n")).containsOnlyKeys("mine");
        assertThat(bob.leave("ann").fresh().isEmpty()).isTrue();
        // After returning, ann receives the tombstone and continues with a later clock.
        ann.merge(bob.state());
        assertThat(ann.get("n", "k")).isNull();
        bob.merge(one(ann.set("n", "k", ONE, 3)));
        assertThat(bob.get("n", "k")).isEqualTo(ann.get("n", "k")).isNotNull();
    }

    @Test
    void entriesExpireForGood() throws ProtocolException {
        EphemeralState state = one(ann.set("n", "k", ONE, 1));
        bob.merge(state);
        assertThat(bob.advance(10)).isEmpty();
        assertThat(bob.advance(11)).containsExactly(
                new EphemeralChange("n", "k", new EphemeralEntry(ONE, 1, 1, "ann"), null));
        assertThat(bob.merge(state).fresh().isEmpty()).isTrue();
        assertThat(bob.advance(3)).isEmpty();
        assertThat(bob.state().isEmpty()).isTrue();
        bob.merge(one(ann.set("n", "k", TWO, 9)));
        assertThat(bob.advance(18)).isEmpty();
        assertThat(bob.advance(19)).hasSize(1);
    }

    @Test
    void tombstonesExpireWithTheEntriesTheyHide() throws ProtocolException {
        EphemeralStore store = new EphemeralStore("s", EphemeralLimits.DEFAULT.withLifetime(10).withMaxAhead(5));
        store.leave("early");
        store.advance(100);
        EphemeralState late = one(ann.set("n", "k", ONE, 104));
        store.merge(one(ann.set("n", "other", ONE, 101)));
        store.leave("ann");
        store.advance(114);
        assertThat(store.merge(late).changes()).isEmpty();
        assertThat(store.state().left()).containsOnlyKeys("ann", "early");
        store.advance(115);
        assertThat(store.state().isEmpty()).isTrue();
        assertThat(store.merge(late).fresh().isEmpty()).isTrue();
    }

    @Test
    void dropsTheOldestTombstonesWithTheEntriesTheyHide() throws ProtocolException {
        EphemeralStore store = new EphemeralStore("s", new EphemeralLimits(10, 5, 100, 2, 10));
        for (int i = 0; i < 5; i++) {
            String who = "p" + i;
            EphemeralEntry entry = new EphemeralStore(who).set("n", who, ONE, i);
            store.merge(new EphemeralState(Map.of("n", Map.of(who, entry)), Map.of()));
            assertThat(store.leave(who).changes()).hasSize(1);
            assertThat(store.getAll("n")).isEmpty();
        }
        assertThat(store.state().left()).containsOnlyKeys("p3", "p4");
        assertThat(store.state().entries().get("n")).containsOnlyKeys("p3", "p4");
    }

    @Test
    void removedKeysDoNotCountTowardsTheLimit() throws ProtocolException {
        EphemeralLimits limits = new EphemeralLimits(1e9, 1e9, 10, 5, 100);
        EphemeralStore store = new EphemeralStore("s", limits, 1000, 1000);
        EphemeralStore writer = new EphemeralStore("w", limits);
        for (int i = 0; i < 3 * EphemeralStore.MAX_HIDDEN; i++) {
            String key = "k" + i;
            store.merge(new EphemeralState(Map.of("n", Map.of(key, writer.set("n", key, ONE, i))), Map.of()));
            EphemeralEntry removed = Objects.requireNonNull(writer.remove("n", key, i));
            assertThat(store.merge(new EphemeralState(Map.of("n", Map.of(key, removed)), Map.of())).changes())
                    .hasSize(1);
        }
        for (EphemeralStore each : List.of(store, writer)) {
            assertThat(each.getAll("n")).isEmpty();
            assertThat(each.state().entries().get("n")).hasSize(EphemeralStore.MAX_HIDDEN);
            for (int i = 0; i < 10; i++) {
                each.set("n", "new" + i, ONE, 1e6);
            }
            assertThatThrownBy(() -> each.set("n", "eleventh", ONE, 1e6)).hasMessageContaining("the limit is 10");
        }
    }

    @Test
    void entriesOfDepartedPeersDoNotCountTowardsTheLimit() throws ProtocolException {
        EphemeralStore store = new EphemeralStore("s", new EphemeralLimits(10, 5, 3, 5, 100));
        for (int i = 0; i < 20; i++) {
            EphemeralStore guest = new EphemeralStore("guest" + i);
            for (int j = 0; j < 3; j++) {
                guest.set("n", "k" + j + "of" + i, JsonValue.of("x".repeat(90)), 1);
            }
            EphemeralState state = guest.state();
            assertThat(store.merge(state).changes()).hasSize(3);
            assertThat(store.leave("guest" + i).changes()).hasSize(3);
            assertThat(store.merge(state).fresh().isEmpty()).isTrue();
        }
        assertThat(EphemeralJson.state(store.state()).toJson()).doesNotContain("xx");
    }

    @Test
    void spaceIsLimitedInTotalAndForEachPeer() throws ProtocolException {
        EphemeralStore store = new EphemeralStore("s", EphemeralLimits.DEFAULT, 1000, 600);
        JsonValue long400 = JsonValue.of("x".repeat(400));
        EphemeralStore eve = new EphemeralStore("eve");
        store.merge(new EphemeralState(Map.of("n", Map.of("a", eve.set("n", "a", long400, 1))), Map.of()));
        String before = EphemeralJson.state(store.state()).toJson();
        EphemeralState more = new EphemeralState(Map.of("n", Map.of("b", eve.set("n", "b", long400, 1))), Map.of());
        assertThat(store.mergeIfSpace(more)).isNull();
        assertThatThrownBy(() -> store.merge(more)).hasMessageContaining("1000 characters, or 600 of one peer");
        assertThat(EphemeralJson.state(store.state()).toJson()).isEqualTo(before);
        assertThat(store.merge(new EphemeralStore("zoe").state()).fresh().isEmpty()).isTrue();
        EphemeralStore zoe = new EphemeralStore("zoe");
        zoe.set("n", "c", long400, 1);
        assertThat(store.mergeIfSpace(zoe.state())).isNotNull();
        assertThat(store.mergeIfSpace(one(new EphemeralEntry(long400, 1, 1, "amy")))).isNull();
        store.leave("eve");
        assertThat(store.mergeIfSpace(one(new EphemeralEntry(long400, 1, 1, "amy")))).isNotNull();
    }

    /** A peer may claim to have used up its clock; the others can still write. */
    @Test
    void anExhaustedClockDoesNotPreventWrites() throws ProtocolException {
        bob.merge(new EphemeralState(Map.of("n", Map.of("k", new EphemeralEntry(ONE, 1, Integer.MAX_VALUE, "ann"))),
                Map.of()));
        EphemeralStore carol = new EphemeralStore("carol");
        for (JsonValue value : List.of(TWO, ONE, TWO)) {
            EphemeralEntry entry = bob.set("n", "k", value, 1);
            carol.merge(one(entry));
            assertThat(carol.get("n", "k")).isEqualTo(entry);
        }
        carol.merge(bob.leave("ann").fresh());
        carol.merge(carol.leave("bob").fresh());
        carol.merge(one(bob.set("n", "k", ONE, 2)));
        assertThat(carol.getAll("n")).containsOnlyKeys("k");
    }

    @Test
    void rejectsAMergeAboveALimitAsAWhole() throws ProtocolException {
        EphemeralStore small = new EphemeralStore("small", new EphemeralLimits(10, 5, 2, 1, 10));
        small.set("n", "a", ONE, 0);
        small.advance(0);
        String before = EphemeralJson.state(small.state()).toJson();
        EphemeralEntry good = new EphemeralEntry(ONE, 1, 1, "x");
        for (EphemeralState bad : new EphemeralState[] {
            new EphemeralState(Map.of("n", Map.of("b", good, "c", good)), Map.of()),
            new EphemeralState(Map.of("n", Map.of("b", new EphemeralEntry(ONE, 6, 1, "x"))), Map.of()),
            new EphemeralState(Map.of("n", Map.of("b", new EphemeralEntry(JsonValue.of("0123456789"), 1, 1, "x"))),
                    Map.of()),
            new EphemeralState(Map.of("n", Map.of("", good)), Map.of()),
            new EphemeralState(Map.of("n".repeat(257), Map.of("b", good)), Map.of()),
            new EphemeralState(Map.of("n", Map.of("b", good)), Map.of("x", 1, "y", 1))}) {
            assertThatThrownBy(() -> small.merge(bad)).isInstanceOf(ProtocolException.class);
            assertThat(EphemeralJson.state(small.state()).toJson()).isEqualTo(before);
        }
        small.merge(new EphemeralState(Map.of("n", Map.of("b", good)), Map.of("x", 1)));
        small.set("n", "instead of b", ONE, 1);
        assertThatThrownBy(() -> small.set("n", "c", ONE, 1)).isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> small.set("n", "a", JsonValue.of("0123456789"), 1))
                .isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> small.set("n", "a", ONE, Double.NaN)).isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> new EphemeralStore("")).isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void readsItsOwnJsonAndRejectsInvalidJson() throws ProtocolException {
        ann.set("type", "key", JsonValue.parse("{\"x\":[1]}"), 1.5);
        ann.set("n", "__proto__", ONE, 2);
        ann.remove("n", "__proto__", 2);
        ann.leave("zoe");
        String json = EphemeralJson.state(ann.state()).toJson();
        assertThat(EphemeralJson.state(EphemeralJson.readState(JsonValue.parse(json)))).hasToString(json);
        assertThat(EphemeralJson.entry("key", Objects.requireNonNull(ann.get("type", "key")))).hasToString(
                "{\"key\":\"key\",\"value\":{\"x\":[1]},\"timestamp\":1.5,\"peer\":\"ann\",\"clock\":1}");
        for (String bad : new String[] {"[]", "{\"n\":1}", "{\"n\":{\"k\":1}}", "{\"n\":{\"k\":{}}}",
            "{\"n\":{\"k\":{\"value\":1,\"timestamp\":\"x\",\"peer\":\"p\"}}}",
            "{\"n\":{\"k\":{\"value\":1,\"timestamp\":1,\"peer\":\"\"}}}",
            "{\"n\":{\"k\":{\"value\":1,\"timestamp\":1,\"peer\":\"p\",\"clock\":-1}}}"}) {
            assertThatThrownBy(() -> EphemeralJson.readEntries(JsonValue.parse(bad))).as(bad)
                    .isInstanceOf(ProtocolException.class);
        }
    }

    @Test
    void anOutboxSendsTheLatestEntryOfEachKeyInBatches() {
        EphemeralOutbox outbox = new EphemeralOutbox(10, 2);
        for (int i = 0; i < 5; i++) {
            outbox.add("n", "k", ann.set("n", "k", JsonValue.of(i), i));
        }
        outbox.add("m", "k", ann.set("m", "k", ONE, 1));
        outbox.add(ann.leave("zoe").fresh());
        EphemeralState first = outbox.take(0);
        assertThat(first.left()).containsOnlyKeys("zoe");
        assertThat(first.entries()).containsOnlyKeys("m");
        assertThat(outbox.take(9).isEmpty()).isTrue();
        assertThat(outbox.take(10).entries()).isEqualTo(Map.of("n", ann.getAll("n")));
        assertThat(outbox.isEmpty()).isTrue();
        assertThat(outbox.take(20).isEmpty()).isTrue();
        assertThatThrownBy(() -> new EphemeralOutbox(-1, 1)).isInstanceOf(IllegalArgumentException.class);
    }
}
