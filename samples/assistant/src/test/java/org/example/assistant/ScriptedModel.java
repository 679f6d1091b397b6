package org.example.assistant;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A local server with OpenAI's API for chat completions. The test takes each request, and answers in place of a model. */
final class ScriptedModel implements AutoCloseable {
    private static final JsonMapper JSON = JsonMapper.shared();

    private final HttpServer server;
    private final BlockingQueue<HttpExchange> requests = new LinkedBlockingQueue<>();

    ScriptedModel() {
        try {
            server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        server.createContext("/v1/chat/completions", requests::add);
        server.start();
    }

    String url() {
        return "http://127.0.0.1:" + server.getAddress().getPort() + "/v1";
    }

    /** Waits for the next request. */
    Turn next() throws InterruptedException {
        HttpExchange exchange = requests.poll(Ada.PATIENCE.toSeconds(), TimeUnit.SECONDS);
        if (exchange == null) {
            throw new AssertionError("the application has not called the model");
        }
        return new Turn(exchange, JSON.readTree(exchange.getRequestBody()));
    }

    @Override
    public void close() {
        server.stop(0);
    }

    record Turn(HttpExchange exchange, JsonNode request) {
        /** Returns the user's instruction, or the result of the last tool. */
        String lastMessage() {
            JsonNode messages = request.get("messages");
            return messages.get(messages.size() - 1).get("content").asString();
        }

        void callTool(String name, Map<String, Object> arguments) throws IOException {
            Object call = Map.of("id", "call-" + request.get("messages").size(), "type", "function",
                    "function", Map.of("name", name, "arguments", JSON.writeValueAsString(arguments)));
            respond(200, completion("message", Map.of("role", "assistant", "tool_calls", List.of(call)), "tool_calls"));
        }

        void say(String text) throws IOException {
            respond(200, completion("message", Map.of("role", "assistant", "content", text), "stop"));
        }

        void respond(int status, String json) throws IOException {
            exchange.getResponseHeaders().set("Content-Type", "application/json");
            exchange.sendResponseHeaders(status, 0);
            exchange.getResponseBody().write(json.getBytes(UTF_8));
            exchange.close();
        }

        void stream(String... chunks) throws IOException {
            for (String chunk : chunks) {
                event(completion("delta", Map.of("role", "assistant", "content", chunk), null));
            }
        }

        void endStream() throws IOException {
            event(completion("delta", Map.of(), "stop"));
            event("[DONE]");
            exchange.close();
        }

        private void event(String data) throws IOException {
            if (exchange.getResponseCode() < 0) {
                exchange.getResponseHeaders().set("Content-Type", "text/event-stream");
                exchange.sendResponseHeaders(200, 0);
            }
            exchange.getResponseBody().write(("data: " + data + "\n\n").getBytes(UTF_8));
            exchange.getResponseBody().flush();
        }

        private static String completion(String member, Map<String, Object> message, String finishReason) {
            Map<String, Object> choice = new HashMap<>(Map.of("index", 0, member, message));
            choice.put("finish_reason", finishReason);
            return JSON.writeValueAsString(Map.of("id", "answer", "created", 1, "model", "scripted", "choices", List.of(choice),
                    "object", member.equals("delta") ? "chat.completion.chunk" : "chat.completion"));
        }
    }
}
