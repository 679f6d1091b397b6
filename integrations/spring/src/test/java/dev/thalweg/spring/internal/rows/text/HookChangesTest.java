package dev.thalweg.spring.internal.rows.text;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.dds.string.SharedString;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What editors show of the value that a hook has made. An underscore stands for a space, and a slash for a line feed. */
class HookChangesTest {
    private static String text(String pattern) {
        return pattern.replace('_', ' ').replace('/', '\n');
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            A darn good_            | A **** good                 | A **** good_
            A darn pump             | A pump                      | A pump
            _darn pump              | **** pump                   | _**** pump
            Keep it <max. Go on.    | Keep it                     | Keep it_
            one darn_/two           | one/two                     | one_/two
            a/darn line/b           | a/b                         | a/b
            Nuts & darn <bolts>     | Nuts &amp; **** &lt;bolts&gt; | Nuts & **** <bolts>
            darn pump               | **** pump/-- Service desk   | **** pump
            A darn                  | A/-- Service desk           | A_
            A darn                  | A -- Service desk           | A_
            darn                    | ``                          | ``
            """)
    void removedAndReplacedWordsAreShown(String typed, String stored, String shown) {
        assertThat(new PlainText().withHookChanges(text(typed), text(stored))).isEqualTo(text(shown));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            _A pump_/               | A pump
            a__b                    | a b
            a < b & "c" ä           | a &lt; b &amp; &quot;c&quot; &auml;
            a &lt; b                | a &amp;lt; b
            it's *so*               | it''s \\*so\\*
            ä b                     | \\u00e4 b
            one/two                 | one<br>two
            A pump                  | Note: A pump (edited)
            colour                  | colours
            """)
    void whatWouldCompoundOrRemoveWhiteSpaceIsNot(String typed, String stored) {
        assertThat(new PlainText().withHookChanges(text(typed), text(stored))).isNull();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', nullValues = "-", textBlock = """
            <p>A <strong>darn</strong> pump</p>     | <p>A <b>****</b> pump</p><p>Signed</p> | <p>A <strong>****</strong> pump</p>
            <p>A <em>darn</em> pump</p>             | <p>A pump</p>     | <p style="white-space: pre-wrap">A  pump</p>
            <p>A<img src="/a.png">b</p>             | <p>A b</p>        | <p>A b</p>
            <p>a &amp; <u>b</u></p>                 | <p>a &amp;amp; b</p>                   | -
            <p>a &lt; b</p>                         | &lt;p&gt;a &amp;lt; b&lt;/p&gt;        | -
            <p style="white-space: pre-wrap">a </p> | <p class="signed">a</p><hr>            | -
            """)
    void richTextKeepsItsFormats(String typed, String stored, String shown) {
        HtmlText html = new HtmlText();
        SharedString text = SharedString.TYPE.create("text", "test");
        html.set(text, typed);
        String changed = html.withHookChanges(html.export(text), stored);
        if (changed != null) {
            html.set(text, changed);
        }
        assertThat(changed == null ? null : html.export(text)).isEqualTo(shown);
    }
}
