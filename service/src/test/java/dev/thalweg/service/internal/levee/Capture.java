package dev.thalweg.service.internal.levee;

import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.GZIPInputStream;

/** Recorded traffic of Levee's client. {@code src/test/resources/levee/README.md} explains the format. */
record Capture(String name, List<Line> lines) {
    /**
     * A line without its time.
     *
     * @param source {@code token}, or the number of a WebSocket or request, such as {@code ws1}
     * @param sent whether the client sent it
     */
    record Line(String source, boolean sent, String text) {
        boolean ofSocket() {
            return source.startsWith("ws");
        }

        /** Returns whether this is a Phoenix message. */
        boolean message() {
            return ofSocket() && text.startsWith("[");
        }

        /** Returns the first words, before the JSON of a request, response or token. */
        String[] words() {
            return text.substring(0, json() < 0 ? text.length() : json()).trim().split(" ");
        }

        /** Returns the JSON object at the end. */
        JsonObject object() throws Exception {
            return json() < 0 ? JsonObject.EMPTY : (JsonObject) JsonValue.parse(text.substring(json()));
        }

        private int json() {
            return text.indexOf('{');
        }
    }

    static Capture read(String name) throws IOException {
        List<Line> lines = new ArrayList<>();
        for (String line : text(name).split("\n")) {
            String[] parts = line.strip().split(" +", 3);
            if (parts[1].equals("token")) {
                lines.add(new Line("token", true, parts[2]));
            } else if (parts.length > 2 && (parts[2].startsWith("> ") || parts[2].startsWith("< "))) {
                lines.add(new Line(parts[1], parts[2].startsWith(">"), parts[2].substring(2)));
            }
        }
        return new Capture(name, lines);
    }

    /** Returns the text of a file. */
    static String text(String name) throws IOException {
        try (InputStream file = Capture.class.getResourceAsStream("/levee/captures/" + name + ".txt.gz")) {
            return new String(new GZIPInputStream(file).readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    /** Returns the next message for a client after a line, or null. */
    String responseAfter(int index) throws Exception {
        String source = lines.get(index).source();
        for (Line line : lines.subList(index + 1, lines.size())) {
            if (line.source().equals(source) && line.message()) {
                return line.sent() ? "" : line.text();
            }
        }
        return "";
    }
}
