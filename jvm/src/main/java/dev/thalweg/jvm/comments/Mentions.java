package dev.thalweg.jvm.comments;

import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.Author;
import dev.thalweg.protocol.internal.Reasons;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The member {@code mentions} of a comment. */
final class Mentions {
    static final int MAX = 50;
    /* Up to so many characters after the scheme of a URL, an at sign belongs to that URL. */
    private static final int MAX_URL = 200;
    /* Other scripts have no space after a name. */
    private static final String WORD = "[\\p{IsLatin}\\p{IsGreek}\\p{IsCyrillic}0-9]";
    private static final Pattern CONTINUES = Pattern.compile("[-_.@]?" + WORD);
    private static final Pattern TOKEN = Pattern.compile("(?=@)(?<!" + WORD + ")@|://|\\s");

    private Mentions() {}

    static List<Author> read(@Nullable JsonValue stored) {
        List<Author> users = new ArrayList<>(0);
        if (stored instanceof JsonArray array) {
            for (JsonValue entry : array.values().subList(0, Math.min(MAX, array.size()))) {
                if (entry instanceof JsonObject json && json.get("id") instanceof JsonString id
                        && json.get("name") instanceof JsonString name) {
                    users.add(new Author(id.value(), name.value()));
                }
            }
        }
        return users;
    }

    /** Returns the users whose names a body has after an at sign, each once. At each sign, the longest name counts. */
    static List<Author> in(String body, List<Author> users) {
        Set<String> names = new HashSet<>();
        Matcher continues = CONTINUES.matcher(body);
        int urlEnd = -1;
        for (Matcher at = TOKEN.matcher(body); !users.isEmpty() && at.find();) {
            char token = body.charAt(at.start());
            if (token != '@') {
                urlEnd = token == ':' ? at.end() + MAX_URL : -1;
            }
            if (token != '@' || at.start() <= urlEnd) {
                continue;
            }
            String longest = "";
            for (Author user : users) {
                int end = at.end() + user.name().length();
                if (user.name().length() > longest.length() && body.startsWith(user.name(), at.end())
                        && !continues.region(end, body.length()).lookingAt()) {
                    longest = user.name();
                }
            }
            names.add(longest);
        }
        Set<String> ids = new HashSet<>();
        return users.stream().filter(user -> !user.id().isEmpty() && !user.name().isEmpty()
                && names.contains(user.name()) && ids.add(user.id())).toList();
    }

    /** Returns what is stored for the users that a body mentions, or null if there are none. */
    static @Nullable JsonValue toJson(String body, List<Author> users) {
        List<Author> mentioned = in(body, users);
        if (mentioned.size() > MAX) {
            throw new IllegalArgumentException(Reasons.tooManyMentions(mentioned.size(), MAX).sentence());
        }
        return mentioned.isEmpty() ? null : new JsonArray(mentioned.stream().<JsonValue>map(
                user -> JsonObject.of("id", JsonValue.of(user.id()), "name", JsonValue.of(user.name()))).toList());
    }
}
