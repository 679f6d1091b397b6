package dev.thalweg.embedded.internal.export;

import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import java.io.IOException;
import java.io.Reader;
import java.io.StringReader;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.TokenStreamFactory;
import tools.jackson.core.TokenStreamLocation;
import tools.jackson.core.exc.UnexpectedEndOfInputException;
import tools.jackson.core.json.JsonFactory;

/** Reads JSON of any size, one value of the outer levels after the other. */
final class JsonStream {
    /* An object of 64 MiB in Base64. */
    static final int MAX_VALUE = 100 * 1024 * 1024;

    private static final JsonFactory FACTORY = JsonFactory.builder()
            .streamReadConstraints(StreamReadConstraints.builder().maxStringLength(MAX_VALUE).maxNameLength(MAX_VALUE)
                    .maxNumberLength(MAX_VALUE).build())
            .disable(TokenStreamFactory.Feature.CANONICALIZE_PROPERTY_NAMES)
            .disable(StreamReadFeature.AUTO_CLOSE_SOURCE).build();

    private final JsonParser parser;

    JsonStream(Reader input) {
        parser = FACTORY.createParser(ObjectReadContext.empty(), input);
    }

    /** Returns a JSON text as {@link #value} does. */
    static String compact(String json) throws ProtocolException {
        try {
            JsonStream stream = new JsonStream(new StringReader(json));
            var _ = stream.next();
            return stream.value();
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Moves to the next token, and returns it, or null at the end of the input. */
    @Nullable
    JsonToken next() throws IOException, ProtocolException {
        return this.<@Nullable JsonToken>read(parser::nextToken);
    }

    /** Returns the name that is the current token. */
    String name() {
        return parser.currentName();
    }

    /** Reads the value that begins with the current token, and returns it without white space or needless escapes. */
    String value() throws IOException, ProtocolException {
        return read(() -> {
            StringBuilder json = new StringBuilder();
            append(json);
            return json.toString();
        });
    }

    /** Moves to the end of the value that begins with the current token, without keeping it in memory. */
    void skip() throws IOException, ProtocolException {
        var _ = read(parser::skipChildren);
    }

    /* The parser limits the depth. */
    private void append(StringBuilder json) {
        JsonToken token = parser.currentToken();
        if (!token.isStructStart()) {
            json.append(token == JsonToken.VALUE_STRING ? JsonValue.of(parser.getString()).toJson()
                    : parser.getString());
            return;
        }
        json.append(token.asString());
        for (String separator = ""; !parser.nextToken().isStructEnd(); separator = ",") {
            json.append(separator);
            if (token == JsonToken.START_OBJECT) {
                json.append(JsonValue.of(parser.currentName()).toJson()).append(':');
                parser.nextToken();
            }
            append(json);
        }
        json.append(parser.currentToken().asString());
    }

    private <T extends @Nullable Object> T read(Supplier<T> reading) throws IOException, ProtocolException {
        try {
            return reading.get();
        } catch (UnexpectedEndOfInputException e) {
            throw new ProtocolException("the file is incomplete");
        } catch (JacksonException e) {
            if (e.getCause() instanceof IOException cause) {
                throw cause;
            }
            TokenStreamLocation at = parser.currentLocation();
            throw new ProtocolException("the file is not valid JSON in line " + at.getLineNr() + ", column "
                    + at.getColumnNr() + ": " + e.getOriginalMessage());
        }
    }
}
