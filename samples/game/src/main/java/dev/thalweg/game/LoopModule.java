package dev.thalweg.game;

import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import java.util.List;
import org.teavm.jso.JSExport;
import org.teavm.jso.JSFunctor;
import org.teavm.jso.JSObject;

/** The loop as an ES module, compiled by TeaVM. Its declarations are in {@code worker/modules.d.ts}. */
public final class LoopModule {
    private LoopModule() {}

    /** A room that is implemented in JavaScript. Values cross the boundary as JSON. */
    public interface JsRoom extends JSObject {
        String moves();

        void show(String world);

        void addPoints(String player, int points);
    }

    /** Plays one tick, and returns whether the game goes on. */
    @JSFunctor
    public interface Tick extends JSObject {
        boolean tick();
    }

    @JSExport
    public static Tick createLoop(JsRoom room) {
        Loop loop = new Loop(new Room() {
            @Override
            public List<JsonValue> moves() {
                try {
                    return JsonValue.parse(room.moves()) instanceof JsonArray moves ? moves.values() : List.of();
                } catch (ProtocolException e) {
                    throw new IllegalStateException(e.getMessage(), e);
                }
            }

            @Override
            public void show(JsonObject world) {
                room.show(world.toJson());
            }

            @Override
            public void addPoints(String player, int points) {
                room.addPoints(player, points);
            }
        });
        return loop::tick;
    }
}
