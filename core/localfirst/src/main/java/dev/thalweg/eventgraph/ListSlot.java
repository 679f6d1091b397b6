package dev.thalweg.eventgraph;

import dev.thalweg.eventgraph.internal.ByteSink;
import dev.thalweg.eventgraph.internal.ByteSource;
import dev.thalweg.eventgraph.internal.EventIdJson;
import dev.thalweg.eventgraph.internal.JsonBytes;
import dev.thalweg.eventgraph.internal.Nesting;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import org.jspecify.annotations.Nullable;

/** What an event inserts into the sequence of slots from which a list is derived. */
sealed interface ListSlot {
    JsonValue value();

    /** A new element, identified by its event. */
    record Element(JsonValue value) implements ListSlot {}

    /** A change of an existing element. */
    sealed interface Further extends ListSlot {
        EventId element();

        /**
         * Returns the original event if an undo restored its effect, or null. The slot counts as late as that event.
         */
        @Nullable
        EventId as();
    }

    /** A new position for an element, with the value that it had for the author of the move. */
    record Place(EventId element, JsonValue value, @Nullable EventId as) implements Further {}

    /** A new value for an element. */
    record Value(EventId element, JsonValue value, @Nullable EventId as) implements Further {}

    /**
     * The formats of slots. In JSON {@code {"value":…}}; a place or value also has the id of its element as
     * {@code "move"} or {@code "set"}.
     */
    final class Form implements Items.Form<ListSlot> {
        static final Form FORM = new Form();

        private static final int SETS = 1;
        private static final int RESTORES = 2;

        private Form() {}

        @Override
        public int mark() {
            return EventFormat.LIST_EVENTS;
        }

        @Override
        public JsonValue write(ListSlot slot) {
            JsonObject.Builder json = JsonObject.builder().put("value", slot.value());
            if (slot instanceof Further further) {
                json.put(further instanceof Place ? "move" : "set", EventIdJson.write(further.element()));
                EventId as = further.as();
                if (as != null) {
                    json.put("as", EventIdJson.write(as));
                }
            }
            return json.build();
        }

        @Override
        public ListSlot read(JsonValue json) throws ProtocolException {
            JsonObject object = JsonCasts.object(json, "a slot");
            JsonValue value = Nesting.check(object.require("value"));
            EventId as = object.has("as") ? EventIdJson.read(object.require("as")) : null;
            if (object.has("move")) {
                return new Place(EventIdJson.read(object.require("move")), value, as);
            }
            return object.has("set") ? new Value(EventIdJson.read(object.require("set")), value, as)
                    : new Element(value);
        }

        @Override
        public void write(ListSlot slot, ByteSink out) {
            if (slot instanceof Further further) {
                EventId as = further.as();
                JsonBytes.head(JsonBytes.OTHER, (further instanceof Value ? SETS : 0) | (as != null ? RESTORES : 0),
                        out);
                JsonBytes.write(further.element(), out);
                if (as != null) {
                    JsonBytes.write(as, out);
                }
            }
            JsonBytes.write(slot.value(), out);
        }

        @Override
        public ListSlot read(ByteSource in) throws ProtocolException {
            int head = JsonBytes.readHead(in);
            if ((head & 7) != JsonBytes.OTHER) {
                return new Element(JsonBytes.read(head, in));
            }
            int what = head >> 3;
            if (what > (SETS | RESTORES)) {
                throw new ProtocolException("unknown kind of slot " + what + " before byte " + in.at());
            }
            EventId element = JsonBytes.readId(in);
            EventId as = (what & RESTORES) != 0 ? JsonBytes.readId(in) : null;
            JsonValue value = JsonBytes.read(in);
            return (what & SETS) != 0 ? new Value(element, value, as) : new Place(element, value, as);
        }
    }
}
