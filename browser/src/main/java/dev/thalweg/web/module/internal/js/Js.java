package dev.thalweg.web.module.internal.js;

import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonBoolean;
import dev.thalweg.json.JsonNull;
import dev.thalweg.json.JsonNumber;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.teavm.jso.JSBody;
import org.teavm.jso.JSObject;
import org.teavm.jso.core.JSBoolean;
import org.teavm.jso.core.JSNumber;
import org.teavm.jso.core.JSString;
import org.teavm.jso.core.JSUndefined;

/**
 * Converts values between JavaScript and Java. Objects and arrays are passed as one JSON text, for which the engine's
 * parser is fastest; strings, numbers and booleans are passed directly. A missing value is {@code undefined}.
 *
 * <p>Methods that convert an argument throw an {@link IllegalArgumentException} if it has another type. Their parameter
 * {@code what} is the argument's name in the message.
 */
public final class Js {
    private static final int OTHER = 0;
    private static final int STRING = 1;
    private static final int NUMBER = 2;
    private static final int BOOLEAN = 3;
    private static final int JSON = 4;
    private static final double MAX_SAFE = 9007199254740991.0;

    private Js() {}

    /** Converts a value to JavaScript, null to {@code undefined}. */
    public static JSObject out(@Nullable JsonValue value) {
        return switch (value) {
            case null -> undefined();
            case JsonString string -> JSString.valueOf(string.value());
            case JsonNumber number -> JSNumber.valueOf(number.value());
            case JsonBoolean bool -> JSBoolean.valueOf(bool.value());
            case JsonNull ignored -> none();
            case JsonArray array -> parse(array.toJson());
            case JsonObject object -> outObject(object);
        };
    }

    /* A page reads a handle for each card or row that it shows, so handles avoid the text. */
    private static JSObject outObject(JsonObject object) {
        return object.size() == 2 && object.name(0).equals("type") && object.name(1).equals("url")
                && object.value(0) instanceof JsonString type && object.value(1) instanceof JsonString url
                        ? handle(type.value(), url.value()) : parse(object.toJson());
    }

    @JSBody(params = {"type", "url"}, script = "return { type: type, url: url };")
    private static native JSObject handle(String type, String url);

    /** Converts a string to JavaScript, null to {@code undefined}. */
    public static JSObject out(@Nullable String text) {
        return text == null ? undefined() : JSString.valueOf(text);
    }

    /** Returns a new JavaScript array of strings. */
    public static JSObject out(List<String> texts) {
        return parse(JsonArray.ofStrings(texts).toJson());
    }

    /** Returns a new JavaScript array. */
    public static JSObject array(List<JsonValue> values) {
        return parse(new JsonArray(values).toJson());
    }

    /**
     * Returns a new JavaScript array of {@code [key, value]} pairs.
     *
     * @param visit passes each entry to its argument
     */
    public static JSObject entries(Consumer<BiConsumer<String, JsonValue>> visit) {
        List<JsonValue> pairs = new ArrayList<>();
        visit.accept((key, value) -> pairs.add(JsonArray.of(JsonValue.of(key), value)));
        return array(pairs);
    }

    /**
     * Converts a value from JavaScript.
     *
     * @throws IllegalArgumentException if it has no JSON representation
     */
    public static JsonValue value(JSObject value, String what) {
        return switch (kind(value)) {
            case STRING -> JsonValue.of(((JSString) value).stringValue());
            case NUMBER -> JsonValue.of(((JSNumber) value).doubleValue());
            case BOOLEAN -> JsonValue.of(((JSBoolean) value).booleanValue());
            case JSON -> {
                JSObject text = stringify(value, new Object());
                if (kind(text) != STRING) {
                    throw new IllegalArgumentException(what + " must be a JSON value: " + reason(text));
                }
                yield json(((JSString) text).stringValue(), what);
            }
            default -> throw unfit(value, what, "a JSON value");
        };
    }

    /** Converts a string from JavaScript. */
    public static String text(JSObject value, String what) {
        if (kind(value) != STRING) {
            throw unfit(value, what, "a string");
        }
        return ((JSString) value).stringValue();
    }

    /** Converts an optional string from JavaScript, {@code undefined} and null to null. */
    public static @Nullable String optionalText(JSObject value, String what) {
        return missing(value) ? null : text(value, what);
    }

    /** Converts a number from JavaScript. */
    public static double number(JSObject value, String what) {
        if (kind(value) != NUMBER) {
            throw unfit(value, what, "a number");
        }
        return ((JSNumber) value).doubleValue();
    }

    /** Converts a safe integer from JavaScript: its absolute value is at most 2^53 - 1. */
    public static long whole(JSObject value, String what) {
        return (long) safeInteger(value, what);
    }

    /** Converts a 32-bit integer from JavaScript. */
    public static int integer(JSObject value, String what) {
        double number = safeInteger(value, what);
        if (number != (int) number) {
            throw unfit(value, what, "an integer of 32 bits");
        }
        return (int) number;
    }

    /** Like {@link #whole}, without a {@code long}, which TeaVM's JavaScript represents as an object. */
    public static double safeInteger(JSObject value, String what) {
        double number = number(value, what);
        if (number != Math.floor(number) || Math.abs(number) > MAX_SAFE) {
            throw unfit(value, what, "a safe integer");
        }
        return number;
    }

    /** Converts an array of strings from JavaScript. */
    public static List<String> texts(JSObject value, String what) {
        try {
            return value(value, what) instanceof JsonArray array ? array.strings() : refused(value, what);
        } catch (ProtocolException e) {
            return refused(value, what);
        }
    }

    /** Returns the argument if it is a function. */
    public static JSObject function(JSObject value, String what) {
        if (!callable(value)) {
            throw unfit(value, what, "a function");
        }
        return value;
    }

    /** Whether an optional argument is missing: {@code undefined} or null. */
    @JSBody(params = "value", script = "return value === undefined || value === null;")
    public static native boolean missing(JSObject value);

    /** Whether a value is {@code undefined}. */
    @JSBody(params = "value", script = "return value === undefined;")
    public static native boolean absent(JSObject value);

    /** Returns a member of an object, {@code undefined} if the object or the member is missing. */
    @JSBody(params = {"object", "name"}, script = "return object === undefined || object === null "
            + "? undefined : object[name];")
    public static native JSObject member(JSObject object, String name);

    /** Returns a member of an object that may be an instance of an exported Java class. */
    @JSBody(params = {"object", "name"}, script = "return object[name];")
    public static native Object javaMember(JSObject object, String name);

    /** Defines a member of a plain object. */
    @JSBody(params = {"object", "name", "value"}, script = "Object.defineProperty(object, name, "
            + "{ value: value, enumerable: true, configurable: true, writable: true });")
    public static native void define(JSObject object, String name, Object value);

    /** Returns the names of an object's own members. */
    @JSBody(params = "object", script = "return Object.keys(object);")
    public static native String[] names(JSObject object);

    /** Returns the length of an array, or -1 for another value. */
    @JSBody(params = "value", script = "return Array.isArray(value) ? value.length : -1;")
    public static native int length(JSObject value);

    @JSBody(params = {"array", "index"}, script = "return array[index];")
    public static native JSObject element(JSObject array, int index);

    /** Returns a new plain object. */
    @JSBody(script = "return {};")
    public static native JSObject object();

    /** Whether a value is a promise or has a {@code then} method. */
    @JSBody(params = "value", script = "return value !== undefined && value !== null && typeof value.then === 'function';")
    public static native boolean thenable(@Nullable JSObject value);

    public static JSObject undefined() {
        return JSUndefined.instance();
    }

    private static List<String> refused(JSObject value, String what) {
        throw unfit(value, what, "an array of strings");
    }

    private static JsonValue json(String text, String what) {
        try {
            return JsonValue.parse(text);
        } catch (ProtocolException e) {
            throw new IllegalArgumentException(what + ": " + e.getMessage());
        }
    }

    /** Requires an object of options, unless there are none. */
    public static void requireOptions(JSObject options) {
        if (!absent(options) && kind(options) != JSON) {
            throw unfit(options, "options", "an object");
        }
    }

    private static IllegalArgumentException unfit(JSObject value, String what, String wanted) {
        return new IllegalArgumentException(what + " must be " + wanted + ", was " + shown(value));
    }

    @JSBody(params = "value", script = """
            switch (typeof value) {
              case 'string': return 1;
              case 'number': return 2;
              case 'boolean': return 3;
              case 'object': return 4;
              default: return 0;
            }""")
    private static native int kind(JSObject value);

    @JSBody(params = "value", script = "return typeof value === 'function';")
    private static native boolean callable(JSObject value);

    /*
     * Returns the JSON text, or an error if JSON.stringify would fail or lose the contents of an object. The replacer
     * receives the results of toJSON methods. Objects of this module are recognized by the prototype of `javaObject`.
     */
    @JSBody(params = {"value", "javaObject"}, script = """
            var own = Object.getPrototypeOf(javaObject);
            try {
              return JSON.stringify(value, function(key, member) {
                var type = typeof member;
                var name = type === 'bigint' ? 'a BigInt' : null;
                var prototype = type === 'object' && member && !Array.isArray(member) && Object.getPrototypeOf(member);
                if (prototype && Object.getPrototypeOf(prototype)) {
                  var tag = Object.prototype.toString.call(member).slice(8, -1);
                  if (own && own.isPrototypeOf(member)) {
                    name = 'an object of this module (store the handle of a data structure instead)';
                  } else if (tag === 'Object' ? !Object.keys(member).length : !/^(Number|String|Boolean)$/.test(tag)) {
                    name = 'an instance of ' + (member.constructor && member.constructor.name || tag);
                  }
                }
                if (name) throw new TypeError((key ? 'its member ' + JSON.stringify(key) : 'it') + ' is ' + name);
                return member;
              }) || new TypeError('its toJSON method returns none');
            } catch (e) {
              if (e instanceof TypeError || e instanceof RangeError) return e;
              throw e;
            }""")
    private static native JSObject stringify(JSObject value, Object javaObject);

    @JSBody(params = "error", script = "return error.message;")
    private static native String reason(JSObject error);

    @JSBody(params = "text", script = "return JSON.parse(text);")
    private static native JSObject parse(String text);

    @JSBody(script = "return null;")
    private static native JSObject none();

    @JSBody(params = "value", script = """
            var text = typeof value === 'string' ? JSON.stringify(value)
                : typeof value === 'number' || value === undefined || value === null ? String(value) : typeof value;
            return text.length > 80 ? text.slice(0, 80) + '…' : text;""")
    public static native String shown(JSObject value);
}
