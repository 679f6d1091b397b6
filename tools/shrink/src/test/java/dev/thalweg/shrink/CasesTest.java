package dev.thalweg.shrink;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.javascript.jscomp.Compiler;
import com.google.javascript.jscomp.CompilerOptions;
import com.google.javascript.jscomp.SourceFile;
import com.google.javascript.rhino.Node;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class CasesTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            a:{switch(v){case 0:break a}return x}return y          | switch(v){case 0:return y}return x
            a:{b:{f();switch(v){case 0:break b}break a}g()}h()     | a:{f();switch(v){case 0:g();break a}}h()
            a:{b:{switch(v){case 0:break b;case 1:break a}return}return x}return y \
                | switch(v){case 0:return x;case 1:return y}return
            while(v){a:{switch(v){case 0:f();break a}break}continue} | while(v){switch(v){case 0:f();continue}break}
            """)
    void movesTheStatementsOfACaseIntoItsSwitch(String before, String after) {
        assertThat(print(before, true)).isEqualTo(print(after, false));
    }

    @ParameterizedTest
    @ValueSource(strings = {"a:{switch(v){case 0:break a}f()}return y",
        "a:{switch(v){case 0:break a;case 1:break a}return x}return y",
        "a:{switch(v){case 0:if(x)break a}return x}return y", "a:{switch(v){case 0:f()}break a}return y",
        "if(x){a:{switch(v){case 0:break a}return x}f()}g()",
        "while(v){a:{switch(v){case 0:break a}return x}if(x)break;continue}"})
    void keepsStatementsThatWouldRunInOtherCases(String body) {
        assertThat(print(body, true)).isEqualTo(print(body, false));
    }

    private static String print(String body, boolean rewritten) {
        Compiler compiler = new Compiler();
        compiler.initOptions(new CompilerOptions());
        Node program = compiler.parse(SourceFile.fromCode("test.js", "let main=v=>{" + body + "}"));
        assertThat(compiler.getErrors()).isEmpty();
        if (rewritten) {
            Cases.rewrite(program);
        }
        return compiler.toSource(program);
    }
}
