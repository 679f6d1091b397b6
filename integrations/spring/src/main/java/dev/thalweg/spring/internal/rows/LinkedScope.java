package dev.thalweg.spring.internal.rows;

import dev.thalweg.jvm.internal.SafeLog;
import dev.thalweg.spring.internal.rows.text.HtmlText;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The scope in which a page or a refresh names the parts that its release links, and their formats. It grants nothing.
 * The owner of a document can have another release, and must not accept what it would not write as its author expects.
 */
public final class LinkedScope {
    /** The value of the parameter {@code linked} that stands for the parts of the instance that issues the token. */
    public static final String OWN = "own";

    private static final String PREFIX = "linked:";
    private static final int MAX_LENGTH = 2000;
    private static final Pattern CHARACTERS = Pattern.compile("[\\w.*+%:,-]*");

    /* By the encoded names of the parts. */
    private final Map<String, String> formats = new TreeMap<>();

    private LinkedScope() {}

    /** Returns the parts of a link. */
    public static LinkedScope of(LinkDefinition link) {
        LinkedScope own = new LinkedScope();
        own.formats.put(encode(LinkModule.tree(link)), "tree");
        link.texts.forEach(
                (name, format) -> own.formats.put(encode(name), format instanceof HtmlText ? "html" : "text"));
        return own;
    }

    /**
     * Reads the {@link #parts} that a page has sent.
     *
     * @throws IllegalArgumentException if a token cannot have them
     */
    public static LinkedScope parse(String parts) {
        if (parts.length() > MAX_LENGTH || !CHARACTERS.matcher(parts).matches()) {
            throw new IllegalArgumentException("The parameter linked must be the link.parts of the route schema, with"
                    + " at most " + MAX_LENGTH + " characters, was '" + SafeLog.shorten(parts, 100) + "'");
        }
        return in(List.of(PREFIX + parts));
    }

    /** Returns the parts that a token names. Most tokens name none. */
    static LinkedScope in(List<String> scopes) {
        LinkedScope named = new LinkedScope();
        scopes.stream().filter(scope -> scope.startsWith(PREFIX))
                .flatMap(scope -> List.of(scope.substring(PREFIX.length()).split(",", -1)).stream())
                .map(entry -> entry.split(":", 2)).filter(entry -> entry.length == 2)
                .forEach(entry -> named.formats.put(entry[0], entry[1]));
        return named;
    }

    private static String encode(String part) {
        return URLEncoder.encode(part, StandardCharsets.UTF_8);
    }

    /** Returns a list such as {@code body:html,form:tree}. */
    String parts() {
        return formats.entrySet().stream().map(each -> each.getKey() + ":" + each.getValue())
                .collect(Collectors.joining(","));
    }

    /** Returns the scope for a token. */
    public String scope() {
        return PREFIX + parts();
    }

    /** Returns whether this names a part that the owner does not link, or links in another format. */
    boolean expectsInVain(String part, LinkedScope owner) {
        String format = formats.get(encode(part));
        return format != null && !format.equals(owner.formats.get(encode(part)));
    }

    /** Returns whether both link some part, and in different formats. */
    boolean contradicts(LinkedScope other) {
        return formats.entrySet().stream()
                .anyMatch(each -> !each.getValue().equals(other.formats.getOrDefault(each.getKey(), each.getValue())));
    }
}
