package dev.thalweg.shrink;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Tests the passes with small programs in TeaVM's output format. {@link ProgramsTest} runs their results. */
class ShrinkTest {
    private static final String RUNTIME = """
            "use strict";
            let $rt_meta = Symbol("meta"),
            $rt_packageData = ["java.lang."],
            $rt_allClasses = [],
            $rt_newClassMetadata = () => { return { name : null, modifiers : 0 }; },
            $rt_wrapFunction0 = f => function() { return f(this); },
            $rt_metadata = data => {
                let m = {  };
                m.simpleName = data[0];
                console.log(m.simpleName);
            };
            function jl_Object() {
                this.$id$ = 0;
            }
            """;

    /** Some string and builder functions as compiled by TeaVM. */
    private static final String TEXTS = RUNTIME + """
            function jl_String() {
                jl_Object.call(this);
                this.$nativeString = null;
            }
            function jl_StringBuilder() {
                jl_Object.call(this);
                this.$buffer = "";
            }
            $rt_metadata([jl_Object, "Object", 0, 0, [], 1, 0, 0, 0, jl_String, 0, jl_Object, [], 1, 0, 0, 0,
            jl_StringBuilder, 0, jl_Object, [], 1, 0, 0, 0]);
            let $rt_pool = ["", "one", "two"].map($rt_str),
            $rt_s = index => $rt_pool[index],
            $rt_str = text => { let java = new jl_String(); java.$nativeString = text; return java; },
            jl_String_hashCode = $this => $this.$nativeString.length,
            jl_String_equals = ($this, $other) => $this.$nativeString === $other.$nativeString,
            jl_StringBuilder__init_ = () => new jl_StringBuilder(),
            jl_AbstractStringBuilder_append = ($this, $value, $radix) => {
                $this.$buffer += $value.toString($radix);
            },
            jl_StringBuilder_append = ($this, $value) => { jl_AbstractStringBuilder_append($this, $value, 10); return $this; },
            jl_StringBuilder_append1 = ($this, $c) => { $this.$buffer += String.fromCharCode($c); return $this; },
            jl_StringBuilder_append2 = ($this, $string) => { $this.$buffer += $string.$nativeString; return $this; },
            jl_StringBuilder_toString = $this => $rt_str($this.$buffer);
            """;

    @Test
    void keepsCallsOfMethodsOutsideTheProgram() {
        String small = Shrink.shrink(RUNTIME + """
                $rt_metadata([jl_Object, "Object", 0, 0, [], 1, 0, 0, 0]);
                let a_load = $control => { fetch("page", { signal : $control.signal }); },
                a_notify = $peer => { $peer.signal("offer"); };
                export { a_load as load, a_notify as notify };
                """);
        assertThat(small).contains(".signal(\"offer\")");
    }

    @Test
    void splitsOneStringForALongArrayUnlessAnElementHasTheSeparator() {
        String program = RUNTIME + """
                $rt_metadata([jl_Object, "Object", 0, 0, [], 1, 0, 0, 0]);
                let a_all = () => [%s"{high, low;} tide"];
                export { a_all as all };
                """;

        assertThat(Shrink.shrink(program.formatted("\"ebb\",".repeat(100))))
                .contains('"' + "ebb~".repeat(100) + "{high, low;} tide\".split(\"~\")");
        assertThat(Shrink.shrink(program.formatted("\"e~b\",".repeat(100)))).contains("[\"e~b\",\"e~b\",");
    }

    @Test
    void joinsOnlyConsecutiveExpressions() {
        String small = Shrink.shrink(RUNTIME + """
                $rt_metadata([jl_Object, "Object", 0, 0, [], 1, 0, 0, 0]);
                let a_all = x => { x.lock(); x.open(); x.read(); while (x.more()) x.skip(); x.close(); };
                export { a_all as all };
                """);

        assertThat(small).contains("a.lock(),a.open()", "a.skip();a.close()");
    }

    @Test
    void joinsExpressionsToTheNextCondition() {
        String small = Shrink.shrink(RUNTIME + """
                $rt_metadata([jl_Object, "Object", 0, 0, [], 1, 0, 0, 0]);
                let a_all = x => { x.lock(); x.open(); if (x.empty()) throw x; x.close(); };
                export { a_all as all };
                """);

        assertThat(small).contains("if(a.lock(),a.open(),a.empty())throw a;a.close()");
    }

    @Test
    void writesConstantsLast() {
        String small = Shrink.shrink(RUNTIME + """
                $rt_metadata([jl_Object, "Object", 0, 0, [], 1, 0, 0, 0]);
                let a_all = $n => [$n === null, $n < 3, -4 >= $n, $n + -5 | 0, $n + -6, $n >>> 7 | 0, $n >>> 32 | 0];
                export { a_all as all };
                """);
        assertThat(small).contains("===null,", "<3,", "<=-4,", "-5|0,", "+-6,", ">>>7,", ">>>32|0")
                .doesNotContain("+-5");
    }

    @Test
    void keepsOnlyTheNamesOfExceptions() {
        String small = Shrink.shrink(RUNTIME + """
                function jl_Throwable() { jl_Object.call(this); }
                function a_Flood() { jl_Throwable.call(this); }
                function a_River() { jl_Object.call(this); }
                $rt_metadata([jl_Object, "Object", 0, 0, [], 1, 0, 0, 0,
                jl_Throwable, "Throwable", 0, jl_Object, [], 1, 0, 0, 0,
                a_Flood, "Flood", 0, jl_Throwable, [], 1, 0, 0, 0, a_River, "River", 0, jl_Object, [], 1, 0, 0, 0]);
                let a_make = $wet => $wet ? new a_Flood() : new a_River();
                export { a_make as make };
                """);
        assertThat(small).contains("Flood").doesNotContain("River");
    }

    @Test
    void dropsTheTablesOfClassesThatNothingUses() {
        String small = Shrink.shrink(RUNTIME + """
                function a_Depths() { jl_Object.call(this); }
                let a_Depths_table = null,
                a_Depths_$callClinit = () => { a_Depths__clinit_(); },
                a_Depths__clinit_ = () => { a_Depths_table = Long_create(4711); },
                a_unused = () => { a_Depths_$callClinit(); return a_Depths_table; },
                Long_create = $value => window.convert($value),
                a_used = () => 1;
                $rt_metadata([jl_Object, "Object", 0, 0, [], 1, 0, 0, 0,
                a_Depths, 0, jl_Object, [], 1, 0, () => a_Depths_$callClinit(), 0]);
                export { a_used as used };
                """);
        assertThat(small).doesNotContain("4711");
    }

    @Test
    void unrelatedClassesShareFieldNames() {
        String small = Shrink.shrink(RUNTIME + """
                function a_River() {
                    jl_Object.call(this);
                    this.$depth = 0;
                }
                function a_Delta() {
                    let a = this; a_River.call(a);
                    a.$arms = 0;
                    a.$silt = 0;
                }
                function b_Lake() {
                    jl_Object.call(this);
                    this.$shore = 0;
                }
                let a_River_flow = $this => { return $this.$depth; };
                $rt_metadata([jl_Object, "Object", 0, 0, [], 1, 0, 0, 0,
                a_River, 0, jl_Object, [], 1, 0, 0, ["$flow", $rt_wrapFunction0(a_River_flow)],
                a_Delta, 0, a_River, [], 1, 0, 0, 0,
                b_Lake, 0, jl_Object, [], 1, 0, 0, 0]);
                let main = () => {
                    let delta = new a_Delta(), lake = new b_Lake();
                    delta.$depth = 7; delta.$arms = 8; delta.$silt = 9; lake.$shore = 5;
                    console.log(delta.$flow(), delta.$arms, delta.$silt, lake.$shore);
                };
                export { main as start };
                """);

        String depth = member(small, "\\.(\\w+)=7");
        String arms = member(small, "\\.(\\w+)=8");
        String silt = member(small, "\\.(\\w+)=9");
        String shore = member(small, "\\.(\\w+)=5");
        String flow = member(small, "\\.(\\w+)\\(\\)");
        assertThat(new String[] {depth, arms, silt, flow}).doesNotHaveDuplicates();
        assertThat(new String[] {depth, arms, silt}).contains(shore);
        assertThat(small).contains("as start").doesNotContain("simpleName").doesNotContain("\"use strict\"");
    }

    @Test
    void browserNamesAreNeitherRenamedNorReused() {
        String small = Shrink.shrink(RUNTIME + """
                function a_Point() {
                    jl_Object.call(this);
                    this.$first = 0;
                    this.$second = 0;
                }
                $rt_metadata([jl_Object, "Object", 0, 0, [], 1, 0, 0, 0, a_Point, 0, jl_Object, [], 1, 0, 0, 0]);
                let main = event => {
                    let point = new a_Point();
                    point.$first = event.a;
                    point.$second = event.b;
                    event.tell(point);
                };
                export { main };
                """);

        assertThat(small).contains(".a,").contains(".tell(");
        assertThat(member(small, "\\.(\\w+)=\\w+\\.a\\b")).isNotIn("a", "b");
    }

    @Test
    void unknownOutputFormatsAreRejected() {
        assertThatThrownBy(() -> Shrink.shrink("let a = 1; export { a };"))
                .hasMessage("not a program that TeaVM compiled without minifying it: it has no jl_Object");
        assertThatThrownBy(() -> Shrink.shrink("let a = 1;")).hasMessageContaining("exports nothing");
    }

    @Test
    void missingRuntimeFunctionsAreReported() {
        assertThatThrownBy(() -> Shrink.shrink(RUNTIME + """
                $rt_metadata([jl_Object, "Object", 0, 0, [], 1, 0, 0, 0]);
                let main = () => { console.log(jl_Object[$rt_meta].simpleName); };
                export { main };
                """)).hasMessage("the program asks for a class's simpleName, which is left out");
    }

    @Test
    void stringSwitchesUseAListInsteadOfHashes() {
        String small = Shrink.shrink(TEXTS + """
                let main = $text => {
                    let var$1;
                    a: {
                        var$1 = (-1);
                        switch (jl_String_hashCode($text)) {
                            case -1335458389:
                                if (!jl_String_equals($text, $rt_s(2)))
                                    break a;
                                var$1 = 1;
                                break a;
                            case 113762:
                                if (!jl_String_equals($text, $rt_s(1)))
                                    break a;
                                var$1 = 0;
                                break a;
                            default:
                        }
                    }
                    console.log(var$1);
                };
                export { main };
                """);
        assertThat(small).doesNotContain("1335458389").contains(".findIndex(").contains("1,2");
    }

    @Test
    void switchesWithHashCollisionsAreKept() {
        String small = Shrink.shrink(TEXTS + """
                let main = $text => {
                    let var$1;
                    a: {
                        var$1 = (-1);
                        switch (jl_String_hashCode($text)) {
                            case 2112:
                                if (jl_String_equals($text, $rt_s(2))) {
                                    var$1 = 1;
                                    break a;
                                }
                                if (!jl_String_equals($text, $rt_s(1)))
                                    break a;
                                var$1 = 0;
                                break a;
                            default:
                        }
                    }
                    console.log(var$1);
                };
                export { main };
                """);
        assertThat(small).contains("2112").doesNotContain(".findIndex(");
    }

    @Test
    void stringsAreConcatenatedWithoutABuilder() {
        String small = Shrink.shrink(TEXTS + """
                let main = ($text, $count) => {
                    let var$1;
                    var$1 = jl_StringBuilder__init_();
                    jl_StringBuilder_append1(jl_StringBuilder_append(jl_StringBuilder_append2(var$1, $text), $count), 47);
                    console.log(jl_StringBuilder_toString(var$1));
                };
                export { main };
                """);
        assertThat(small).containsPattern("=\\w+\\(\\w+,\\w+,\"/\"\\)").doesNotContain("fromCharCode");
    }

    @Test
    void buildersInLoopsAreKept() {
        String small = Shrink.shrink(TEXTS + """
                let main = ($text, $count) => {
                    let var$1;
                    var$1 = jl_StringBuilder__init_();
                    jl_StringBuilder_append2(var$1, $text);
                    while ($count-- > 0) {
                        jl_StringBuilder_append1(var$1, 47);
                    }
                    console.log(jl_StringBuilder_toString(var$1));
                };
                export { main };
                """);
        assertThat(small).contains("new ").doesNotContain(".join(");
    }

    @Test
    void repeatedThrowsShareOneFunction() {
        String places = "";
        for (int i = 0; i < 3; i++) {
            places += """
                    if ($number === %1$d) {
                        var$1 = new a_Refusal;
                        var$2 = "no %1$d";
                        a_Refusal__init_(var$1, var$2);
                        $rt_throw(var$1);
                    }
                    """.formatted(i);
        }
        String small = Shrink.shrink(RUNTIME + """
                function a_Refusal() {
                    jl_Object.call(this);
                    this.$message = null;
                }
                let $rt_throw = failure => { throw failure; },
                a_Refusal__init_ = ($this, $message) => { $this.$message = $message; };
                $rt_metadata([jl_Object, "Object", 0, 0, [], 1, 0, 0, 0, a_Refusal, 0, jl_Object, [], 1, 0, 0, 0]);
                let main = $number => {
                    let var$1, var$2;
                """ + places + "};\nexport { main };");
        assertThat(small.split("new ", -1)).as(small).hasSize(2);
        assertThat(small).containsPattern("\\w+\\(\"no 2\"\\)");
    }

    @Test
    void constructorsReceiveTheInitialValuesOfFields() {
        String small = Shrink.shrink(RUNTIME + """
                function a_River() {
                    jl_Object.call(this);
                    this.$depth = 0;
                    this.$name = null;
                    this.$width = 0;
                }
                $rt_metadata([jl_Object, "Object", 0, 0, [], 1, 0, 0, 0, a_River, 0, jl_Object, [], 1, 0, 0, 0]);
                let main = (next, names) => {
                    let river, text;
                    river = new a_River;
                    text = next();
                    river.$name = text;
                    text = next();
                    river.$depth = text;
                    names.push(river);
                    river.$width = 7;
                };
                export { main };
                """);
        assertThat(small).containsPattern("function \\w+\\(a,b\\)\\{this\\.(\\w)=b,this\\.(\\w)=a,this\\.(\\w)=0\\}")
                .containsPattern("=new \\w+\\((\\w=)?a\\(\\),a\\(\\)\\),b\\.push\\(\\w\\),\\w\\.\\w=7");
    }

    @Test
    void aConstructorThatOnlyItsFactoryCallsIsJoinedToThat() {
        String program = RUNTIME + """
                function a_Weir() {
                    jl_Object.call(this);
                    this.$height = 0;
                }
                $rt_metadata([jl_Object, "Object", 0, 0, [], 1, 0, 0, 0, a_Weir, 0, jl_Object, [], 1, 0, 0, 0]);
                let a_Weir__init_ = ($this, $height) => {
                    $this.$height = $height;%s
                },
                a_Weir__init_0 = var_0 => {
                    let var_1 = new a_Weir();
                    a_Weir__init_(var_1, var_0);
                    return var_1;
                };
                export { a_Weir__init_0 as weir };
                """;
        assertThat(Shrink.shrink(program.formatted(""))).containsPattern("a=>new \\w+\\(a\\)");
        assertThat(Shrink.shrink(program.formatted("if (console.log($this)) return; console.log(1);")))
                .doesNotContainPattern("new \\w+\\(a\\)");
    }

    /**
     * Of four classes with one field, two are equal; one has a method, one occurs in a type check, one holds a number.
     */
    @Test
    void indistinguishableClassesAreMerged() {
        String classes = "";
        String rows = "";
        for (String name : new String[] {"a_One", "a_Two", "a_Method", "a_Asked", "a_Number"}) {
            classes += "function " + name + "() { jl_Object.call(this); this.$in" + name + " = "
                    + (name.equals("a_Number") ? 0 : null) + "; }\n";
            rows += ", " + name + ", 0, jl_Object, [], 1, 0, 0, "
                    + (name.equals("a_Method") ? "[\"$flow\", $rt_wrapFunction0(a_flow)]" : "0");
        }
        String small = Shrink.shrink(RUNTIME + classes + "let a_flow = $this => $this.$ina_Method;\n"
                + "$rt_metadata([jl_Object, \"Object\", 0, 0, [], 1, 0, 0, 0" + rows + "]);" + """
                        let main = tell => {
                            let one = new a_One, two = new a_Two, three = new a_Method, four = new a_Asked, five = new a_Number;
                            one.$ina_One = 1; two.$ina_Two = 2; three.$ina_Method = 3; four.$ina_Asked = 4; five.$ina_Number = 5;
                            let $ina_One = tell, $ina_Two = tell; // Variables may be named like fields that become one.
                            $ina_One(two); $ina_Two(one);
                            tell(one, two, three, three.$flow(), four instanceof a_Asked, five);
                        };
                        export { main };
                        """);
        assertThat(small.split("=null\\}", -1)).as(small).hasSize(4);
        assertThat(member(small, "\\.(\\w+)=1")).isEqualTo(member(small, "\\.(\\w+)=2"));
    }

    @Test
    void typeSwitchesBecomeConditionalExpressions() {
        String program = RUNTIME + """
                function a_One() { jl_Object.call(this); this.$one = 0; }
                function a_Two() { jl_Object.call(this); this.$two = 0; }
                $rt_metadata([jl_Object, "Object", 0, 0, [], 1, 0, 0, 0, a_One, 0, jl_Object, [], 1, 0, 0, 0,
                a_Two, 0, jl_Object, [], 1, 0, 0, 0]);
                let ju_Objects_requireNonNull = value => { if (value === null) throw 0; return value; },
                $rt_throw = failure => { throw failure; },
                jl_MatchException__init_ = (message, cause) => "no match";
                let main = ($value, tell) => {
                    let var$1;
                    a: {
                        ju_Objects_requireNonNull($value);
                        if ($value === null)
                            var$1 = (-1);
                        else {
                            b: {
                                c: {
                                    switch (0) { case 0: break; case 1: break c; default: break b; }
                                    if ($value instanceof a_One) { var$1 = 0; break a; }
                                }
                                if ($value instanceof a_Two) { var$1 = 1; break a; }
                            }
                            var$1 = 2;
                        }
                    }
                    switch (var$1) {
                        case 0: tell("one"); break;
                        case 1: tell("two"); break;
                        default: %s
                    }
                };
                main(new a_One, main); main(new a_Two, main);
                export { main };
                """;
        assertThat(Shrink.shrink(program.formatted("$rt_throw(jl_MatchException__init_(null, null));")))
                .containsPattern("instanceof \\w+\\?0:1\\b").doesNotContain("no match");
        assertThat(Shrink.shrink(program.formatted("tell(\"another\");")))
                .containsPattern("instanceof \\w+\\?0:\\w instanceof \\w+\\?1:2\\b").contains("another");
    }

    @Test
    void variablesBecomeUnusedParameters() {
        String small = Shrink.shrink(RUNTIME + """
                $rt_metadata([jl_Object, "Object", 0, 0, [], 1, 0, 0, 0]);
                let main = tell => {
                    let one, two;
                    one = tell(); two = tell();
                    tell(two, one); tell(one, two);
                };
                export { main };
                """);
        assertThat(small).contains("(a,b,c)=>{b=a(),c=a(),a(c,b),a(b,c)}");
    }

    /** The list only creates an object; the clock calls the browser and is initialized at its first use. */
    @Test
    void classesAreInitializedEarlyWhenThatIsNotObservable() {
        String small = Shrink.shrink(RUNTIME + """
                function a_List() { jl_Object.call(this); this.$first = null; }
                function a_Clock() { jl_Object.call(this); this.$hand = 0; }
                $rt_metadata([jl_Object, "Object", 0, 0, [], 1, 0, 0, 0, a_List, 0, jl_Object, [], 1, 0, () => a_List_$callClinit(), 0,
                a_Clock, 0, jl_Object, [], 1, 0, 0, 0]);
                let $rt_eraseClinit = type => type.$clinit = () => {},
                a_List_EMPTY = null,
                a_List_$callClinit = () => { a_List_$callClinit = $rt_eraseClinit(a_List); a_List__clinit_(); },
                a_List__clinit_ = () => { let var$1; var$1 = new a_List; var$1.$first = "nothing"; a_List_EMPTY = var$1; },
                a_Clock_START = 0,
                a_Clock_$callClinit = () => { a_Clock_$callClinit = $rt_eraseClinit(a_Clock); a_Clock__clinit_(); },
                a_Clock__clinit_ = () => { a_Clock_START = performance.now(); };
                let main = tell => {
                    a_List_$callClinit(); tell(a_List_EMPTY);
                    a_Clock_$callClinit(); tell(a_Clock_START);
                };
                export { main };
                """);
        assertThat(small).containsPattern("=new \\w\\(\"nothing\"\\);\\[export").contains("performance.now()")
                .containsPattern("a=>\\{a\\(\\w\\),\\w\\(\\),a\\(\\w\\)\\}");
    }

    private static String member(String program, String pattern) {
        Matcher matcher = Pattern.compile(pattern).matcher(program);
        assertThat(matcher.find()).as("%s in %s", pattern, program).isTrue();
        return matcher.group(1);
    }
}
