package dev.thalweg.history.internal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.container.ChannelTypes;
import dev.thalweg.container.Container;
import dev.thalweg.container.ContainerOptions;
import dev.thalweg.container.ContainerSchema;
import dev.thalweg.container.ContainerServices;
import dev.thalweg.container.internal.versions.DocumentVersions;
import dev.thalweg.dds.counter.SharedCounter;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.driver.internal.HistoryService;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.loopback.internal.LoopbackIds;
import dev.thalweg.loopback.internal.LoopbackService;
import dev.thalweg.loopback.internal.LoopbackTimers;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.protocol.Client;
import dev.thalweg.protocol.ConnectionMode;
import dev.thalweg.protocol.internal.HistoryRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Where periods and pages end, in a service with a manual clock. */
class PeriodsTest {
    private static final ChannelTypes TYPES = ChannelTypes.of(SharedCounter.TYPE, SharedMap.TYPE);
    private static final ContainerSchema SCHEMA = ContainerSchema.builder().object("votes", SharedCounter.TYPE).build();
    private static final ContainerSchema WITH_NOTES = ContainerSchema.builder().object("votes", SharedCounter.TYPE)
            .object("notes", SharedMap.TYPE).build();

    private final LoopbackTimers timers = new LoopbackTimers(0);
    private final LoopbackIds ids = new LoopbackIds(1);
    private final LoopbackService service = new LoopbackService(timers, ids);
    private final DocumentVersions history = new DocumentVersions(services("reader", null), "poll");
    private final Container ada = Container.create(services("ada", null), SCHEMA);

    PeriodsTest() {
        service.replayWith(new InMemoryReplaying(TYPES, timers, ids));
        this.<String>await(outcome -> ada.attach("poll", outcome));
    }

    private ContainerServices services(String user, @Nullable String type) {
        return new ContainerServices(service.link(), timers, ids, TYPES, ContainerOptions.DEFAULT, new Client(
                ConnectionMode.WRITE, true, type, null, JsonObject.of("id", JsonValue.of(user)), List.of()));
    }

    private Container open(String user, @Nullable String type) {
        return await(outcome -> Container.load(services(user, type), "poll", SCHEMA, outcome));
    }

    private <R> R await(Consumer<Outcome<R>> call) {
        List<R> results = new ArrayList<>();
        call.accept(new Outcome<>() {
            @Override
            public void succeeded(R result) {
                results.add(result);
            }

            @Override
            public void failed(Failure failure) {
                throw new AssertionError(failure.message());
            }
        });
        service.settle();
        return results.get(0);
    }

    private JsonObject request(HistoryRequest request, JsonObject.Builder arguments) {
        return await(outcome -> history.request(request, arguments.build(), outcome));
    }

    private void vote(Container container, int times) {
        for (int i = 0; i < times; i++) {
            container.object("votes", SharedCounter.TYPE).increment(1);
            container.flush();
        }
        service.settle();
    }

    private long votesAt(int point) {
        return this.<Container>await(outcome -> history.openAt(point, SCHEMA, outcome))
                .object("votes", SharedCounter.TYPE).value();
    }

    /* Describes all periods by the votes before and after them, their users and their name. */
    private List<String> periods(int limit) throws ProtocolException {
        List<String> periods = new ArrayList<>();
        JsonValue next = null;
        do {
            JsonObject page = request(HistoryRequest.PERIODS, JsonObject.builder().putIfPresent("before", next)
                    .putIfPresent("limit", limit == 0 ? null : JsonValue.of(limit)));
            assertThat(page.array("periods").size()).isBetween(1, limit == 0 ? 2 : limit);
            for (JsonValue value : page.array("periods").values()) {
                JsonObject period = (JsonObject) value;
                StringBuilder text = new StringBuilder(
                        votesAt((int) period.number("from")) + "-" + votesAt((int) period.number("sequenceNumber")));
                for (JsonValue user : period.array("users").values()) {
                    text.append(' ').append(((JsonObject) user).string("id"));
                }
                periods.add(text + (period.has("name") ? " '" + period.string("name") + "'" : "")
                        + (period.optionalBool("restore", false) ? " restore" : ""));
            }
            next = page.get("next");
        } while (next != null);
        return periods;
    }

    @Test
    void endAtPausesVersionsAndRestoresOnEveryPage() throws Exception {
        Container bob = open("bob", null);
        open("idle", null);
        vote(ada, 1);
        service.advance(Periods.PAUSE_MILLIS - 1);
        vote(bob, 1);
        vote(open("ada", null), 1);
        service.advance(Periods.PAUSE_MILLIS);
        vote(bob, 2);
        request(HistoryRequest.SAVE_VERSION, JsonObject.builder().put("name", "Five"));
        request(HistoryRequest.SAVE_VERSION, JsonObject.builder().put("name", "Empty").put("sequenceNumber", 0));
        vote(bob, 1);
        vote(open("bob", HistorySource.RESTORE), 2);
        vote(open("bob", HistorySource.RESTORE), 1);
        vote(bob, 1);
        for (int limit : new int[] {1, 2, 3, 1000}) {
            assertThat(periods(limit)).as("limit %d", limit).containsExactly("9-10 bob", "8-9 bob restore",
                    "6-8 bob restore", "5-6 bob", "3-5 bob 'Five'", "0-3 ada bob", "0-0 'Empty'");
        }
        JsonObject first = (JsonObject) request(HistoryRequest.PERIODS, JsonObject.builder()).array("periods").get(5);
        assertThat(first.number("time") - first.number("start")).isEqualTo(Periods.PAUSE_MILLIS - 1);
    }

    @Test
    void theCreationIsTheLastOne() throws Exception {
        JsonObject creator = JsonObject.of("id", JsonValue.of("<cy>\n"), "name", JsonValue.of("Cy"));
        service.advance(3000);
        Container other = Container.create(new ContainerServices(service.link(creator), timers, ids, TYPES), SCHEMA);
        this.<String>await(outcome -> other.attach("other", outcome));
        service.advance(3000);
        vote(other, 1);
        DocumentVersions versions = new DocumentVersions(services("reader", null), "other");
        JsonObject first = await(
                outcome -> versions.request(HistoryRequest.PERIODS, JsonObject.of("limit", JsonValue.of(1)), outcome));
        JsonValue next = first.require("next");
        JsonObject last = await(
                outcome -> versions.request(HistoryRequest.PERIODS, JsonObject.of("before", next), outcome));
        assertThat(last.has("next")).isFalse();
        assertThat(last.array("periods").values()).singleElement().isInstanceOfSatisfying(JsonObject.class, period -> {
            assertThat(period.get("users")).isEqualTo(JsonArray.of(creator));
            assertThat(period.get("sequenceNumber")).isEqualTo(JsonValue.of(0));
            assertThat(period.get("time")).isEqualTo(JsonValue.of(3000));
        });
    }

    @Test
    void aTimeLeadsToTheLastPointUntilThen() throws Exception {
        double start = timers.now();
        for (int i = 0; i < 7; i++) {
            service.advance(1000);
            vote(ada, 2);
        }
        for (int millis : new int[] {0, 999, 1000, 3500, 6999, 7000, 100_000}) {
            JsonObject point = request(HistoryRequest.POINT, JsonObject.builder().put("time", start + millis));
            assertThat(votesAt((int) point.number("sequenceNumber"))).isEqualTo(2L * Math.min(7, millis / 1000));
        }
    }

    @Test
    void aLongSessionHasSeveralPeriodsWhoseUsersJoinedLongBefore() throws Exception {
        vote(ada, 2 * Periods.BLOCK + 100);
        // The join is the first message.
        assertThat(periods(0)).containsExactly("1999-2100 ada", "999-1999 ada", "0-999 ada").isEqualTo(periods(1))
                .isEqualTo(periods(3));
    }

    @Test
    void aPageOfLargeEditsEndsEarly() throws Exception {
        Container bob = await(outcome -> Container.load(services("bob", null), "poll", WITH_NOTES, outcome));
        for (int i = 0; i < 60; i++) {
            bob.object("notes", SharedMap.TYPE).set("key", JsonValue.of("x".repeat(40_000) + i));
            bob.flush();
            vote(bob, 1);
        }
        List<String> divided = periods(0);
        assertThat(divided).hasSizeGreaterThan(1);
        assertThat(divided.getFirst()).endsWith("-60 bob");
        assertThat(divided.getLast()).startsWith("0-");
        assertThat(periods(5)).containsExactly("0-60 bob");
    }

    @Test
    void theClientJoinsThePagesOfChanges() throws Exception {
        Container bob = await(outcome -> Container.load(services("bob", null), "poll", WITH_NOTES, outcome));
        int from = bob.sequenceNumber();
        for (int i = 0; i < 12; i++) {
            bob.object("notes", SharedMap.TYPE).set("key", JsonValue.of(String.valueOf(i).repeat(300_000)));
            service.settle();
        }
        JsonObject.Builder range = JsonObject.builder().put("from", from).put("to", bob.sequenceNumber());
        JsonObject arguments = range.build();
        assertThat(this.<JsonObject>await(
                outcome -> HistoryService.request(service.open("poll"), HistoryRequest.CHANGES, arguments,
                        outcome))
                .has("next")).isTrue();
        List<JsonValue> edits = this.<JsonObject>await(outcome -> history.request(HistoryRequest.CHANGES, arguments,
                outcome)).array("edits").values();
        assertThat(edits).hasSize(12).doesNotHaveDuplicates().allSatisfy(
                edit -> assertThat(((JsonObject) edit).object("user").string("id")).isEqualTo("bob"));
        assertThat(
                this.<Container>await(outcome -> history.openAt(0, WITH_NOTES, outcome)).object("notes", SharedMap.TYPE)
                        .size())
                .as("a part that was added later").isZero();
    }
}
