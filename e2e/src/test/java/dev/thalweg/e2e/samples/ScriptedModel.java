package dev.thalweg.e2e.samples;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.Gson;
import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Function;

/** A local server with OpenAI's API for chat completions, which answers with the steps of a test in place of a model. */
final class ScriptedModel implements AutoCloseable {
    private static final Gson JSON = new Gson();

    private final HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
    private final Queue<Function<String, Map<String, Object>>> steps = new ConcurrentLinkedQueue<>();

    ScriptedModel() throws IOException {
        server.createContext("/v1/chat/completions", this::answer);
        server.start();
    }

    String url() {
        return "http://127.0.0.1:" + server.getAddress().getPort() + "/v1";
    }

    /** @param arguments gets the instruction or the result of the last tool, and returns JSON */
    ScriptedModel calls(String tool, Function<String, String> arguments) {
        steps.add(last -> Map.of("role", "assistant", "tool_calls", List.of(Map.of("id", tool, "type", "function",
                "function", Map.of("name", tool, "arguments", arguments.apply(last))))));
        return this;
    }

    /** Ends the conversation with the result of the last tool. */
    void reports() {
        steps.add(last -> Map.of("role", "assistant", "content", last));
    }

    private void answer(HttpExchange exchange) throws IOException {
        try (exchange) {
            JsonArray messages = JSON.fromJson(new String(exchange.getRequestBody().readAllBytes(), UTF_8),
                    JsonObject.class).getAsJsonArray("messages");
            Map<String, Object> message = steps.remove()
                    .apply(messages.get(messages.size() - 1).getAsJsonObject().get("content").getAsString());
            Object choice = Map.of("index", 0, "message", message, "finish_reason",
                    message.containsKey("content") ? "stop" : "tool_calls");
            exchange.getResponseHeaders().set("Content-Type", "application/json");
            exchange.sendResponseHeaders(200, 0);
            exchange.getResponseBody().write(JSON.toJson(Map.of("id", "answer", "created", 1, "model", "scripted",
                    "object", "chat.completion", "choices", List.of(choice))).getBytes(UTF_8));
        }
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
