package dev.thalweg.stub;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.richtext.word.WordFiles;
import dev.thalweg.server.http.Endpoint;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The requests and answers of the demo's routes. */
class BodiesTest {
    private final DemoTokens tokens = new DemoTokens("acme", "secret");

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            token       | {"document": 7}                 | document must be a string, was number
            token       | {"name": ["Ada"]}               | name must be a string, was array
            token       | {"fixedId": "true"}             | fixedId must be true or false, was string
            token       | {"fixedId": 1, "name": true}    | name must be a string, was boolean
            client      | {"Document": "plan"}            | missing document
            proofreader | {"document": null}              | document must be a string, was null
            word        | {"file": 1}                     | missing document
            word        | {"document": "plan", "file":{}} | file must be a string, was object
            """)
    void noValueIsConverted(String route, String body, String error) throws Exception {
        JsonObject request = (JsonObject) JsonValue.parse(body);
        try (DemoClients clients = new DemoClients(tokens, () -> "")) {
            Endpoint endpoint = switch (route) {
                case "token" -> tokens;
                case "client" -> clients;
                case "proofreader" -> new DemoProofreader(tokens, () -> "");
                default -> new DemoWordFiles(tokens, () -> "");
            };
            assertThatExceptionOfType(ProtocolException.class).isThrownBy(() -> endpoint.answer(request))
                    .withMessage(error);
        }
    }

    @Test
    void nullsAndUnknownMembersAreIgnoredAndTextsStayAsTheyAre() throws Exception {
        JsonObject body = (JsonObject) JsonValue.parse("""
                {"other": [1], "document": null, "fixedId": null, "name": "\\"\\u0000\\ud83c"}""");
        assertThat(Bodies.read(body, DemoTokens.Request.class))
                .isEqualTo(new DemoTokens.Request(null, "\"\0\ud83c", false));
    }

    @Test
    void anAnswerKeepsItsOrderAndLeavesOutNulls() {
        assertThat(Bodies.write(new DemoWordFiles.Merged(2, 0, 1, List.of(), List.of(
                new WordFiles.Decision(null, false, "weir\n", "\ud83c"), new WordFiles.Decision("s1", true, "", "é"))))
                .toJson())
                .isEqualTo("""
                        {"suggestions":2,"comments":0,"conflicts":1,"omissions":[],"decisions":[\
                        {"accepted":false,"before":"weir\\n","after":"\\ud83c"},\
                        {"suggestion":"s1","accepted":true,"before":"","after":"é"}]}""");
    }
}
