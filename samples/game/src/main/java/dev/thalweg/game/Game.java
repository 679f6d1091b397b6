package dev.thalweg.game;

import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The rules. Times are in ticks, and speeds in units of the field for each tick. It needs no clock and no network. */
final class Game {
    static final int SIZE = 800;
    static final int SPEED = 10;
    static final int MAX_PLAYERS = 10;
    static final int FULL_HEALTH = 100;
    /** Moves arrive irregularly, so a player may catch up by this distance at once. */
    static final int MAX_JUMP = 15 * SPEED;
    /** For how long a player who has lost the connection keeps position and health. */
    static final int ABSENCE = 30 * Loop.TICKS_PER_SECOND;
    private static final int PAUSE = 3 * Loop.TICKS_PER_SECOND;
    private static final int MAX_ENEMIES = 80;
    private static final int RANGE = 170;
    private static final int RELOAD = 6;
    private static final int BITE = 4;
    private static final int CONTACT = 28;
    private static final int HELP_RANGE = 70;
    private static final Point CENTER = new Point(SIZE / 2.0, SIZE / 2.0);

    private final Map<String, Player> known = new LinkedHashMap<>();
    private final List<Player> players = new ArrayList<>();
    private final List<Enemy> enemies = new ArrayList<>();
    private final Map<String, Integer> points = new LinkedHashMap<>();
    private int tick;
    private int wave;
    private int pause = PAUSE;
    private int spawned;

    private static final class Player {
        final String id;
        Point position = CENTER;
        double reach = MAX_JUMP;
        int health = FULL_HEALTH;
        /* A player who is down can move, but neither shoots nor is attacked. */
        boolean down;
        boolean ignored;
        /* Different for all who are playing. It selects the color. */
        int seat;
        int seenAt;
        int shotAt;
        @Nullable
        Point shot;

        Player(String id) {
            this.id = id;
        }
    }

    private static final class Enemy {
        final int id;
        final boolean large;
        Point position;
        int health;

        Enemy(int id, Point position) {
            this.id = id;
            this.position = position;
            large = id % 6 == 0;
            health = large ? 8 : 2;
        }
    }

    /** Plays one tick with the positions that the connected players ask for. Without players, nothing moves. */
    void advance(Map<String, Point> moves) {
        tick++;
        admit(moves);
        if (players.isEmpty()) {
            return;
        }
        for (Player player : players) {
            move(player, moves.getOrDefault(player.id, player.position));
        }
        List<Player> standing = new ArrayList<>(players);
        standing.removeIf(player -> player.down);
        if (pause > 0) {
            if (--pause == 0) {
                startWave();
            }
        } else if (standing.isEmpty() || enemies.isEmpty()) {
            wave = standing.isEmpty() ? 0 : wave;
            enemies.clear();
            pause = PAUSE;
        } else {
            enemies.forEach(enemy -> attack(enemy, standing));
            standing.forEach(this::shoot);
        }
        players.forEach(player -> help(player, standing));
    }

    private void admit(Map<String, Point> moves) {
        players.removeIf(player -> !moves.containsKey(player.id));
        known.values().removeIf(player -> tick - player.seenAt > ABSENCE);
        for (String id : moves.keySet()) {
            if (players.size() < MAX_PLAYERS && !players.contains(known.get(id))) {
                Player player = known.computeIfAbsent(id, Player::new);
                while (isTaken(player.seat)) {
                    player.seat = (player.seat + 1) % MAX_PLAYERS;
                }
                players.add(player);
            }
        }
        players.forEach(player -> player.seenAt = tick);
    }

    private boolean isTaken(int seat) {
        return players.stream().anyMatch(player -> player.seat == seat);
    }

    private static void move(Player player, Point target) {
        player.shot = null;
        player.reach = Math.min(player.reach + SPEED, MAX_JUMP);
        double distance = player.position.distance(target);
        boolean inside = target.x() >= 0 && target.x() <= SIZE && target.y() >= 0 && target.y() <= SIZE;
        player.ignored = !inside || distance > player.reach;
        if (!player.ignored) {
            player.position = target;
            player.reach -= distance;
        }
    }

    private void startWave() {
        wave++;
        for (Player player : known.values()) {
            player.health = FULL_HEALTH;
            player.down = false;
        }
        int count = Math.min(wave * (4 + 3 * players.size()), MAX_ENEMIES);
        for (int i = 0; i < count; i++) {
            // The golden angle spreads them evenly around the field.
            double angle = ++spawned * 2.39996;
            double radius = SIZE * 0.72 + 4 * i;
            enemies.add(new Enemy(spawned,
                    new Point(CENTER.x() + radius * Math.cos(angle), CENTER.y() + radius * Math.sin(angle))));
        }
    }

    private void attack(Enemy enemy, List<Player> standing) {
        for (Enemy other : enemies) {
            if (other != enemy && enemy.position.distance(other.position) < CONTACT) {
                enemy.position = enemy.position.towards(other.position, -2);
            }
        }
        Player victim = nearest(enemy.position, standing, player -> player.position);
        if (enemy.position.distance(victim.position) > CONTACT) {
            double speed = (enemy.large ? 2.5 : 3.5) + Math.min(wave * 0.4, 5);
            enemy.position = enemy.position.towards(victim.position, speed);
        } else if (tick % BITE == 0) {
            victim.health = Math.max(victim.health - (enemy.large ? 3 : 1), 0);
            victim.down = victim.health == 0;
        }
    }

    private void shoot(Player player) {
        if (enemies.isEmpty() || tick - player.shotAt < RELOAD) {
            return;
        }
        Enemy target = nearest(player.position, enemies, enemy -> enemy.position);
        if (player.position.distance(target.position) <= RANGE) {
            player.shotAt = tick;
            player.shot = target.position;
            if (--target.health == 0) {
                enemies.remove(target);
                points.merge(player.id, target.large ? 50 : 10, Integer::sum);
            }
        }
    }

    private static void help(Player player, List<Player> standing) {
        for (Player helper : standing) {
            if (player.down && !helper.down && helper.position.distance(player.position) <= HELP_RANGE) {
                player.health++;
                player.down = player.health < FULL_HEALTH / 2;
            }
        }
    }

    private static <T> T nearest(Point from, List<T> candidates, Function<T, Point> position) {
        T nearest = candidates.get(0);
        for (T candidate : candidates) {
            if (from.distance(position.apply(candidate)) < from.distance(position.apply(nearest))) {
                nearest = candidate;
            }
        }
        return nearest;
    }

    /** Returns the points that players have made since the last call. */
    Map<String, Integer> takePoints() {
        Map<String, Integer> taken = new LinkedHashMap<>(points);
        points.clear();
        return taken;
    }

    /** Returns all that a page needs to draw the field, so that late players need no earlier messages. */
    JsonObject toJson() {
        List<JsonValue> shownPlayers = new ArrayList<>();
        for (Player player : players) {
            shownPlayers.add(player.position.toJson().put("id", player.id).put("seat", player.seat)
                    .put("health", player.health).put("down", player.down).put("ignored", player.ignored)
                    .putIfPresent("shot", player.shot == null ? null : player.shot.toJson().build()).build());
        }
        List<JsonValue> shownEnemies = new ArrayList<>();
        for (Enemy enemy : enemies) {
            shownEnemies.add(enemy.position.toJson().put("id", enemy.id).put("large", enemy.large).build());
        }
        return JsonObject.builder().put("tick", tick).put("wave", wave).put("pause", pause)
                .put("players", new JsonArray(shownPlayers)).put("enemies", new JsonArray(shownEnemies)).build();
    }
}
