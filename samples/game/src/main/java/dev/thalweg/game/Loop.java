package dev.thalweg.game;

import dev.thalweg.json.JsonNumber;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Connects a game to its room. Positions are outdated after one tick, so they are presence. Scores must outlast the
 * loop, so they are in the document.
 */
final class Loop {
    static final int TICKS_PER_SECOND = 20;
    /** The number of ticks without players after which the loop ends. */
    static final int IDLE_TICKS = 5 * TICKS_PER_SECOND;
    private static final int MAX_ID_LENGTH = 40;

    private final Game game = new Game();
    private final Room room;
    private int ticks;
    private int idleTicks;

    Loop(Room room) {
        this.room = room;
    }

    /** Advances the game by one tick, and returns whether the host should call this again. */
    boolean tick() {
        Map<String, Point> moves = readMoves();
        game.advance(moves);
        room.show(game.toJson());
        // A document keeps every edit in its history, so the points of a second are written together.
        if (++ticks % TICKS_PER_SECOND == 0) {
            game.takePoints().forEach(room::addPoints);
        }
        idleTicks = moves.isEmpty() ? idleTicks + 1 : 0;
        return idleTicks < IDLE_TICKS;
    }

    private Map<String, Point> readMoves() {
        Map<String, Point> moves = new LinkedHashMap<>();
        for (JsonValue value : room.moves()) {
            if (value instanceof JsonObject move && move.get("id") instanceof JsonString id
                    && id.value().length() <= MAX_ID_LENGTH && move.get("x") instanceof JsonNumber x
                    && move.get("y") instanceof JsonNumber y) {
                moves.put(id.value(), new Point(x.value(), y.value()));
            }
        }
        return moves;
    }
}
