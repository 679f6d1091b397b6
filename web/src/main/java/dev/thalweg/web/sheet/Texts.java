package dev.thalweg.web.sheet;

import dev.thalweg.json.JsonNumber;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import org.jspecify.annotations.Nullable;

/** Formatting methods that several panels share. */
final class Texts {
    /* Values are limited to this, because other programs may write anything to the document. */
    private static final double MAX = 1_000_000_000;

    private Texts() {}

    /** Formats a number with a sign, using a typographic minus. */
    static String signed(int value) {
        return value < 0 ? "\u2212" + -value : "+" + value;
    }

    /** Converts a JSON number to an integer; returns 0 for any other value. */
    static int integer(@Nullable JsonValue value) {
        if (!(value instanceof JsonNumber number)) {
            return 0;
        }
        return integer(number.value());
    }

    /** Converts a number to an integer within the limit. */
    static int integer(long value) {
        return integer((double) value);
    }

    private static int integer(double value) {
        return (int) Math.max(-MAX, Math.min(MAX, value));
    }

    /** Returns a member as an integer, or 0. */
    static int integer(JsonObject object, String name) {
        return integer(object.get(name));
    }

    /** Returns a text member, or a dash. */
    static String word(JsonObject object, String name) {
        return object.get(name) instanceof JsonString string ? string.value() : "–";
    }

    /** Describes an operation on an element of a set. */
    static String ofElement(JsonObject operation) {
        return word(operation, "type") + " " + word(operation, "element");
    }

    /** Returns the value in the wrapper that Fluid's DDSes put around it. */
    static String wrapped(JsonObject operation) {
        return operation.get("value") instanceof JsonObject value ? format(value.get("value")) : "?";
    }

    /** Implements {@link Panel#overruled} for a value whose last write wins. */
    static String overwritten(Row own, Row now) {
        return own.value().equals(now.value()) ? "" : "replaced by a later write";
    }

    /** The same for a value that can be removed with its row. */
    static String overwrittenOrRemoved(Row own, Row now) {
        if (own.look() == Row.Look.GONE) {
            return "";
        }
        return now.look() == Row.Look.GONE ? "removed by another client" : overwritten(own, now);
    }

    /** Implements {@link Panel#overruled} for a removal that does not affect additions which it has missed. */
    static String addedAgain(Row own, Row now) {
        boolean removed = own.look() == Row.Look.STRUCK || own.look() == Row.Look.GONE;
        return removed && now.look() != Row.Look.GONE ? "back: added by another client" : "";
    }

    /** Returns the exception for an action that a panel does not support. */
    static IllegalArgumentException unsupported(Panel<?> panel, Action action) {
        return new IllegalArgumentException("the panel " + panel.id() + " does not support " + action.hook());
    }

    /** Formats a value for display. */
    static String format(@Nullable JsonValue value) {
        if (value == null) {
            return "–";
        }
        return value instanceof JsonString string ? string.value() : value.toJson();
    }
}
