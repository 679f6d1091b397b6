package dev.thalweg.samples.shop;

import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.replication.eventsourcing.EventSourced;
import java.util.List;
import java.util.stream.Stream;

/** The behaviour of a cart. A command and its event add an article, and the state lists the articles. */
final class Carts implements EventSourced<String, String, List<String>> {
    static final String PREFIX = "cart-";

    private static final int MAX_ARTICLES = 100;

    @Override
    public List<String> initial() {
        return List.of();
    }

    @Override
    public List<String> handle(List<String> articles, String article) {
        if (articles.size() >= MAX_ARTICLES) {
            throw new IllegalArgumentException("a cart takes " + MAX_ARTICLES + " articles");
        }
        return List.of(article);
    }

    /* Takes every event, also beyond the limit: two nodes may have accepted the last article concurrently. */
    @Override
    public List<String> apply(List<String> articles, String article) {
        return Stream.concat(articles.stream(), Stream.of(article)).toList();
    }

    @Override
    public JsonValue writeEvent(String article) {
        return JsonValue.of(article);
    }

    @Override
    public String readEvent(JsonValue json) throws ProtocolException {
        return JsonCasts.string(json, "article");
    }

    @Override
    public JsonValue writeState(List<String> articles) {
        return JsonArray.ofStrings(articles);
    }

    @Override
    public List<String> readState(JsonValue json) throws ProtocolException {
        return JsonCasts.array(json, "articles").strings();
    }
}
