package dev.thalweg.game;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Test;

class LoopTest implements Room {
    private final Map<String, JsonValue> presence = new LinkedHashMap<>();
    private final Map<String, Integer> scores = new LinkedHashMap<>();
    private final List<Integer> writtenAt = new ArrayList<>();
    private final Loop loop = new Loop(this);
    private JsonObject world = JsonObject.EMPTY;
    private int ticks;

    @Override
    public List<JsonValue> moves() {
        return List.copyOf(presence.values());
    }

    @Override
    public void show(JsonObject next) {
        world = next;
        ticks++;
    }

    @Override
    public void addPoints(String player, int points) {
        scores.merge(player, points, Integer::sum);
        writtenAt.add(ticks);
    }

    @Test
    void acceptsFullSpeedEvenIfMovesArriveInBursts() throws Exception {
        move("ada", 400, 400);
        for (int x = 300; x >= 0; x -= 10 * Game.SPEED) {
            play(9);
            move("ada", x, 400);
            assertThat(player("ada").number("x")).isEqualTo(x);
        }
    }

    @Test
    void ignoresJumpsAndPositionsOutsideTheField() throws Exception {
        walk("ada", 10, 400);
        for (double x : new double[] {-1, 11 + Game.MAX_JUMP, 1e300}) {
            move("ada", x, 400);
            play(2 * Loop.TICKS_PER_SECOND);
            assertThat(player("ada").number("x")).isEqualTo(10);
            assertThat(is("ada", "ignored")).isTrue();
        }
        move("ada", 20, 400);
        assertThat(is("ada", "ignored")).isFalse();
    }

    @Test
    void limitsTheSpeedOfManySmallSteps() throws Exception {
        for (int step = 1; step <= 12; step++) {
            move("ada", 400 + step * 3 * Game.SPEED, 400);
            assertThat(player("ada").number("x")).isLessThanOrEqualTo(400 + Game.MAX_JUMP + step * Game.SPEED);
        }
    }

    @Test
    void ignoresPresenceThatIsNoMove() throws Exception {
        for (String json : List.of("7", "[]", "{\"id\":1,\"x\":1,\"y\":1}", "{\"id\":\"a\",\"x\":\"1\",\"y\":1}",
                "{\"id\":\"" + "a".repeat(41) + "\",\"x\":1,\"y\":1}")) {
            presence.put(json, JsonValue.parse(json));
        }
        move("ada", 400, 400);
        assertThat(world.array("players").values()).containsExactly(player("ada"));
    }

    @Test
    void keepsThePositionOfAPlayerWhoReconnectsInTime() throws Exception {
        move("bob", 400, 400);
        walk("ada", 100, 400);
        presence.remove("ada");
        play(Game.ABSENCE - 1);
        assertThat(world.array("players").size()).isEqualTo(1);
        move("ada", 400, 400);
        assertThat(player("ada").number("x")).isEqualTo(100);

        presence.remove("ada");
        play(Game.ABSENCE);
        move("ada", 100, 400);
        assertThat(player("ada").number("x")).isEqualTo(400);
    }

    @Test
    void admitsAWaitingPlayerWhenAnotherLeaves() throws Exception {
        for (int i = 0; i <= Game.MAX_PLAYERS; i++) {
            move("p" + i, 400, 400);
        }
        assertThat(world.array("players").size()).isEqualTo(Game.MAX_PLAYERS);
        presence.remove("p0");
        play(1);
        assertThat(player("p" + Game.MAX_PLAYERS).number("seat")).isZero();
        assertThat(player("p1").number("seat")).isEqualTo(1);
    }

    @Test
    void writesAllPointsOfAWaveAtMostOnceASecond() throws Exception {
        move("ada", 400, 400);
        playUntil(() -> world.number("wave") == 2);
        // Six small enemies and a large one.
        assertThat(scores).isEqualTo(Map.of("ada", 110));
        assertThat(writtenAt).doesNotHaveDuplicates().allMatch(tick -> tick % Loop.TICKS_PER_SECOND == 0);
    }

    @Test
    void startsOverWhenAllPlayersAreDown() throws Exception {
        move("ada", 400, 400);
        playUntil(() -> is("ada", "down"));
        play(1);
        assertThat(world.number("wave")).isZero();
        assertThat(world.array("enemies").values()).isEmpty();
        playUntil(() -> world.number("wave") == 1);
        assertThat(is("ada", "down")).isFalse();
    }

    @Test
    void aLatePlayerHelpsUpOneWhoIsDown() throws Exception {
        move("ada", 400, 400);
        playUntil(() -> is("ada", "down"));
        double wave = world.number("wave");
        for (int i = 1; i < Game.MAX_PLAYERS; i++) {
            presence.put("p" + i, position("p" + i, 400, 400));
        }
        playUntil(() -> !is("ada", "down"));
        assertThat(world.number("wave")).isEqualTo(wave);
        assertThat(player("ada").number("health")).isEqualTo(Game.FULL_HEALTH / 2);
    }

    @Test
    void theWorldOfAFullRoomFitsIntoPresence() throws Exception {
        for (int i = 0; i < Game.MAX_PLAYERS; i++) {
            move("\0".repeat(39) + i, 400, 400);
        }
        playUntil(() -> world.number("wave") == 4);
        assertThat(world.toJson().length()).isLessThan(16_000);
    }

    @Test
    void endsWhenTheRoomStaysEmpty() {
        play(Loop.IDLE_TICKS - 1);
        move("ada", 400, 400);
        presence.clear();
        play(Loop.IDLE_TICKS - 1);
        assertThat(loop.tick()).isFalse();
    }

    private static JsonObject position(String id, double x, double y) {
        return JsonObject.builder().put("id", id).put("x", x).put("y", y).build();
    }

    private void move(String id, double x, double y) {
        presence.put(id, position(id, x, y));
        play(1);
    }

    private void walk(String id, int x, int y) {
        for (int step = 400; step >= x; step -= Game.SPEED) {
            move(id, step, y);
        }
    }

    private void play(int count) {
        for (int i = 0; i < count; i++) {
            assertThat(loop.tick()).isTrue();
        }
    }

    private void playUntil(Callable<Boolean> condition) throws Exception {
        while (!condition.call()) {
            assertThat(ticks).isLessThan(20_000);
            play(1);
        }
    }

    private boolean is(String id, String flag) throws ProtocolException {
        return player(id).optionalBool(flag, false);
    }

    private JsonObject player(String id) throws ProtocolException {
        for (JsonValue value : world.array("players").values()) {
            if (value instanceof JsonObject player && player.string("id").equals(id)) {
                return player;
            }
        }
        throw new AssertionError(id + " is not in " + world);
    }
}
