package dev.thalweg.game;

import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import java.util.List;

/** The document of a room, as the loop uses it. Each host implements this with its own client. */
interface Room {
    /** Returns the presence {@code move} of all connected clients. Any JSON is possible. */
    List<JsonValue> moves();

    /** Replaces the loop's presence {@code world}. */
    void show(JsonObject world);

    /** Adds to a score in the table of players, unless the player has no row. */
    void addPoints(String player, int points);
}
