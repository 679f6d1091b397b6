package dev.thalweg.jvm.comments;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.jvm.Author;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Where a mention begins and ends. */
class MentionsTest {
    private static final List<Author> USERS = List.of(new Author("ada", "Ada"));

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            @Ada                     | true
            (@Ada).                  | true
            @Ada-                    | true
            @Ada-1                   | false
            @Adaª                    | false
            @Adaα                    | false
            @Ada.ж                   | false
            @AdaＡ                    | false
            @Ada×2                   | true
            請問@Ada你好                 | true
            é@Ada                    | false
            ᲀ@Ada                    | false
            https://example.org/@Ada | false
            https://example.org @Ada | true
            """)
    void lettersOfThreeScriptsJoinAName(String body, boolean mentioned) {
        assertThat(Mentions.in(body, USERS)).isEqualTo(mentioned ? USERS : List.of());
    }
}
