package dev.thalweg.shrink;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the replacements for functions of TeaVM's {@code java.lang}. */
class JavaLangTest {
    private static final String PROGRAM = """
            let $rt_meta = Symbol("meta"),
            $rt_packageData = ["java.lang."],
            $rt_newClassMetadata = () => { return { name : null, modifiers : 0 }; };
            function jl_Object() { this.$id$ = 0; }
            function jl_String() { jl_Object.call(this); this.$nativeString = null; }
            function jl_AbstractStringBuilder() {
                let a = this; jl_Object.call(a);
                a.$buffer = null;
                a.$length2 = 0;
            }
            function jl_StringBuilder() { jl_AbstractStringBuilder.call(this); }
            $rt_metadata([jl_Object, "Object", 0, 0, [], 1, 0, 0, 0, jl_String, 0, jl_Object, [], 1, 0, 0, 0,
            jl_AbstractStringBuilder, 0, jl_Object, [], 1, 0, 0, 0, jl_StringBuilder, 0, jl_AbstractStringBuilder, [], 1, 0, 0, 0]);
            let $rt_str = text => { let java = new jl_String(); java.$nativeString = text; return java; },
            jl_AbstractStringBuilder__init_ = ($this, $capacity) => { $this.$buffer = new Uint16Array($capacity); },
            jl_StringBuilder__init_ = () => {
                let made = new jl_StringBuilder();
                jl_AbstractStringBuilder__init_(made, 16);
                return made;
            },
            jl_StringBuilder_append7 = ($this, $c) => { $this.$buffer[$this.$length2++] = $c; return $this; },
            jl_AbstractStringBuilder_toString = $this =>
                $rt_str(String.fromCharCode.apply(null, $this.$buffer.slice(0, $this.$length2))),
            jl_String_indexOf3 = ($this, $ch, $fromIndex) => {
                while ($fromIndex < $this.$nativeString.length && $this.$nativeString.charCodeAt($fromIndex) !== $ch)
                    $fromIndex++;
                return $fromIndex;
            };
            """;

    private static final String BUILDS = """
            let main = ($count, tell) => {
                let text = jl_StringBuilder__init_();
                while ($count-- > 0) {
                    jl_StringBuilder_append7(text, 47);
                    tell(text.$length2);
                    if (text.$length2 > 9) text.$length2 = 5;
                }
                tell(jl_AbstractStringBuilder_toString(text));
                %s
            };
            export { main };
            """;

    @Test
    void aBuilderAppendsToANativeString() {
        assertThat(Shrink.shrink(PROGRAM + BUILDS.formatted("")))
                .doesNotContain("Uint16Array")
                .containsPattern("\\.(\\w)\\+=String\\.fromCharCode")
                .containsPattern("\\w\\.(\\w)\\.length>9&&\\(\\w\\.\\1=\\w\\.\\1\\.slice\\(0,5\\)\\)");
    }

    @Test
    void aBuilderAlsoAppendsPartsOfOtherCharacterSequences() {
        assertThat(Shrink.shrink(PROGRAM + """
                let jl_StringBuilder_append6 = ($this, $s, $start, $end) => {
                    while ($start < $end && $end <= $s.$length()) {
                        $this.$buffer.data[$start] = $s.$charAt($start++);
                    }
                    return $this;
                };
                """ + BUILDS.formatted("jl_StringBuilder_append6(text, tell(), tell(), tell());")))
                .doesNotContain("Uint16Array").containsPattern("fromCharCode\\(\\w\\.\\w+\\(\\w\\+\\+\\)\\)");
    }

    @Test
    void anInlinedCharAtReadsTheString() {
        assertThat(Shrink.shrink(PROGRAM + BUILDS.formatted("tell(text.$buffer.data[3]);")))
                .doesNotContain("Uint16Array").contains(".charCodeAt(3)");
    }

    @Test
    void anInlinedConstructorTakesTheString() {
        assertThat(Shrink.shrink(PROGRAM + BUILDS.formatted("""
                let $first = tell(), $i, $data;
                text = new jl_StringBuilder;
                text.$buffer = $rt_createCharArray($first.$nativeString.length);
                $i = 0;
                while (true) {
                    $data = text.$buffer.data;
                    if ($i >= $data.length)
                        break;
                    $data[$i] = jl_String_charAt($first, $i);
                    $i = $i + 1 | 0;
                }
                text.$length2 = $first.$nativeString.length;
                tell(text);
                """))).doesNotContain("Uint16Array", "createCharArray", "charAt", ".data");
    }

    @Test
    void otherUsesOfTheArrayFailOnlyPublishedPrograms(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("program.js"),
                PROGRAM + BUILDS.formatted("text.$buffer.data[3] = 47;"));
        assertThatThrownBy(() -> Shrink.shrink(file, true, Shrink.Names.SHORT))
                .hasMessageContaining("slower string builders")
                .hasMessageContaining("[main]");
        Shrink.shrink(file, false, Shrink.Names.SHORT);
        assertThat(file).content().contains("Uint16Array");
    }

    @Test
    void charAtLooksUpNoMethodAndStillChecksItsIndex() {
        assertThat(Shrink.shrink(PROGRAM + """
                let jl_String_charAt0 = ($this, $index) => {
                    if ($index >= 0 && $index < $this.$nativeString.length)
                        return $this.$nativeString.charCodeAt($index);
                    throw new RangeError("outside");
                },
                main = ($text, tell) => tell(jl_String_charAt0($text, tell()), jl_String_charAt0($text, tell()));
                export { main };
                """)).containsSubsequence("String.prototype.charCodeAt.call(", "throw", "outside");
    }

    @Test
    void charactersAreReadNatively() {
        assertThat(Shrink.shrink(PROGRAM + """
                let main = ($text, tell) => {
                    tell(jl_String_indexOf3($text, 47, 2));
                    tell(jl_String_indexOf3($text, 48, 3));
                };
                export { main };
                """)).contains(".indexOf(String.fromCodePoint(").doesNotContain("charCodeAt");
    }
}
