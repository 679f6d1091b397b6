package dev.thalweg.shrink;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.javascript.jscomp.Compiler;
import com.google.javascript.jscomp.CompilerOptions;
import com.google.javascript.jscomp.SourceFile;
import com.google.javascript.rhino.IR;
import com.google.javascript.rhino.Node;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class InliningTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            let f=a=>a.b.c;h(f(g()),f(f(x)))          | h(g().b.c,x.b.c.b.c)
            let f=(a,b)=>k(a,1,b).c;h(f(g(),h()))     | h(k(g(),1,h()).c)
            let f=(a,b)=>b.c+a+a;use((a,b)=>f(b,a))   | use((a,b)=>a.c+b+b)
            let f=(a,b)=>{a.c=b};x&&f(g(),h())        | x&&(g().c=h())
            let f=a=>a-1;h(2*f(x+y))                  | h(2*(x+y-1))
            let f=a=>e(a).b,e=a=>a.c;h(f(x),f(y))     | h(x.c.b,y.c.b)
            """)
    void replacesAllCalls(String before, String after) {
        assertThat(print(before, true)).isEqualTo(print(after, false));
    }

    @ParameterizedTest
    @ValueSource(strings = {"let f=(a,b)=>b+a;h(f(g(),h()))", "let f=a=>a+a;h(f(g()))", "let f=a=>1;h(f(g()))",
        "let f=(a,b)=>a&&b;h(f(x,g()))", "let f=(a,b)=>k(a.c,b);h(f(x,g()))", "let f=a=>changing+a;h(f(g()))",
        "let f=a=>g()+a;h(f(changing))", "let f=(a,b)=>b+a;use(x=>f(x,x=1))", "let f=a=>a=a.b;use(x=>f(x))",
        "let f=a=>a();h(f(x.y))", "let f=a=>a.b;f(x)()", "let f=a=>{g(a)};h(f(x))", "let f=a=>a.b;h(f,f(x))",
        "let f=a=>a.b;h(f())", "let f=a=>a.b;h(f(x,g()))", "let f=a=>a.b;h(f(...x))", "let f=a=>a&&f(a.b)",
        "let f=a=>()=>a;use(x=>f(x))", "let f=a=>g()+a;use(x=>(on(()=>x++),f(x)))", "let f=a=>a.b;f=g;h(f(x))",
        "let f=a=>k(a.b.c.d,1,2,3);h(f(x),f(y))"})
    void keepsAFunctionIfEffectsWouldChangeOrTheProgramWouldGrow(String program) {
        assertThat(print(program, true)).isEqualTo(print(program, false));
    }

    private static String print(String text, boolean rewritten) {
        Compiler compiler = new Compiler();
        compiler.initOptions(new CompilerOptions());
        Node script = compiler.parse(SourceFile.fromCode("test.js", "let changing=0; changing++;" + text));
        assertThat(compiler.getErrors()).isEmpty();
        if (rewritten) {
            Inlining.rewrite(IR.root(script));
        }
        return compiler.toSource(script);
    }
}
