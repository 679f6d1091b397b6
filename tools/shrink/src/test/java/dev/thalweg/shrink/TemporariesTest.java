package dev.thalweg.shrink;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.javascript.jscomp.Compiler;
import com.google.javascript.jscomp.CompilerOptions;
import com.google.javascript.jscomp.SourceFile;
import com.google.javascript.rhino.Node;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TemporariesTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            a=g();b=h();k(a,1,b)               | k(g(),1,h())
            b=g(),a.x=b                        | a.x=g()
            b=g();if(b)h()                     | if(g())h()
            for(;a;){b=g();h(b)}               | for(;a;){h(g())}
            try{b=g();h(b)}catch(e){h(a)}      | try{h(g())}catch(e){h(a)}
            a=g();b=h(a);k(a,b)                | a=g();k(a,h(a))
            a=g();b=h();k(b,a)                 | a=g();k(h(),a)
            """)
    void movesAValueToItsOnlyUse(String before, String after) {
        assertThat(print(before, true)).isEqualTo(print(after, false));
    }

    @ParameterizedTest
    @ValueSource(strings = {"b=g();h(a.x,b)", "b=g();h(changing,b)", "b=g(a=1);h(a,b)", "b=g();a&&h(b)", "b=a.x;b()",
        "b=g();a.x+=b", "b=g();b+=1", "b=g();for(;b;)return", "for(;;){h(b);b=g();k(b)}", "b=g();h(b);a&&(b=1);k(b)",
        "try{b=g();h(b);b=1}catch(e){k(b)}", "b=g();h(b);try{b=k()}catch(e){}h(b)", "k(()=>b);b=g();h(b)",
        "try{b=g();return h(b)}finally{k(b)}", "switch(a){case 0:b=g();h(b);case 1:k(b)}",
        "b=g();h(b);switch(a){case 0:b=1}k(b)", "l:{b=g();if(b)break l;b=1}k(b)",
        "l:for(;;k(b))for(;;){b=g();if(b)continue l}"})
    void keepsTheOrderOfEffectsAndValuesThatAreReadAgain(String body) {
        assertThat(print(body, true)).isEqualTo(print(body, false));
    }

    private static String print(String body, boolean rewritten) {
        Compiler compiler = new Compiler();
        compiler.initOptions(new CompilerOptions());
        Node program = compiler.parse(SourceFile.fromCode("test.js", "changing++; let f=(a,b)=>{" + body + "}"));
        assertThat(compiler.getErrors()).isEmpty();
        if (rewritten) {
            Locals.rewrite(program);
        }
        return compiler.toSource(program);
    }
}
