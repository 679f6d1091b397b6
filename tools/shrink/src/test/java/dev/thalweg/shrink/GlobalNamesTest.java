package dev.thalweg.shrink;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.javascript.jscomp.Compiler;
import com.google.javascript.jscomp.CompilerOptions;
import com.google.javascript.jscomp.SourceFile;
import com.google.javascript.rhino.Node;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class GlobalNamesTest {
    @Test
    void keepsPropertiesAndAvoidsTheNamesOfOtherVariables() {
        assertThat(rename("let XY=1,q=2;function ZZ(aa){return {XY,m:aa.ZZ+ca+q}}"))
                .contains("let ba=1,q=2;function da(aa){return{XY:ba,m:aa.ZZ+ca+q}}");
    }

    @Test
    void givesManyVariablesDistinctNamesThatAreNoKeywords() {
        String renamed = rename(
                IntStream.range(0, 12_000).mapToObj(i -> "V" + i).collect(Collectors.joining(",", "let ", "")));
        assertThat(renamed.replaceAll("(?s)^.*?let |\\s|;", "").split(",")).hasSize(12_000).doesNotHaveDuplicates()
                .doesNotContain("if", "in", "do", "let", "new", "try", "else", "case", "V1");
    }

    private static String rename(String text) {
        Compiler compiler = new Compiler();
        compiler.initOptions(new CompilerOptions());
        Node program = compiler.parse(SourceFile.fromCode("test.js", text));
        GlobalNames.rewrite(program);
        return compiler.toSource(program);
    }
}
