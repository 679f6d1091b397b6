package dev.thalweg.e2e.manual;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code .ci/run} with stand-ins for its commands. These log their calls, and then run a test's faults. */
class CiRunTest {
    private static final Path ROOT = Path.of(System.getProperty("thalweg.root"));
    private static final String STAND_IN = """
            #!/usr/bin/env bash
            report() {
              file=$1/target/$2-reports/TEST-$3-${5:-interop}.xml
              mkdir -p "${file%/*}"
              printf '<testsuite name="%s" time="1">\\n<testcase name="a" classname="%s">\\n<%s >\\n' "$3" "$3" "$4" > "$file"
              until [ "$file" -nt calls ]; do touch "$file"; done
            }
            echo "${0##*/} $*" >> calls
            . ./faults
            """;
    private static final String OPTIONS = " --fail-at-end -Dmaven.test.failure.ignore=true"
            + " -Dsurefire.failIfNoSpecifiedTests=false -Dfailsafe.failIfNoSpecifiedTests=false"
            + " -Djunit.jupiter.execution.timeout.default=5m";
    private static final String INTEROP = "dev interop -Dthalweg.phase.docs=none -Dgroups=gate"
            + " -Dthalweg.test.groups=gate -Dthalweg.it.groups=gate -Dsurefire.reportNameSuffix=gate"
            + " -Dthalweg.web.groups=demo,module,integrations,size,gate" + OPTIONS;
    private static final String GIT = """
            #!/bin/sh
            case $* in
              status*) cat changes 2> /dev/null ;;
              'rev-parse HEAD') cat commit ;;
            esac""";

    @TempDir
    Path clone;

    @BeforeEach
    void install() throws IOException {
        for (String script : List.of(".ci/run", ".ci/programs", "tools/scripts/test-report")) {
            write(script, Files.readString(ROOT.resolve(script)));
        }
        for (String command : List.of("dev", "bin/mvn", "tools/scripts/test-demo",
                "tools/scripts/test-installation", "tools/scripts/test-released", "tools/scripts/released-service")) {
            write(command, STAND_IN);
        }
        for (String program : List.of("bin/apt-get", "bin/kotlinc", "bin/weed")) {
            write(program, "#!/bin/sh\n");
        }
        write("bin/git", GIT);
        write("commit", "first");
    }

    @Test
    void reportsAllFailuresAndRepeatsOnlyThese() throws Exception {
        write("faults", """
                case $* in
                  'lint java') echo '[NullAway] returns null' && exit 1 ;;
                  interop*)
                    report service surefire a.StoreTest failure
                    report e2e failsafe a.PageIT error
                    report e2e failsafe a.RetriedIT flakyFailure ;;
                esac""");
        assertThat(run("", 1)).containsSubsequence("[NullAway]", "lint-java FAILED", "== gate-tests",
                "gate-tests FAILED", "lint-js passed", "Failed: ", "a.PageIT", "Failed: ", "a.StoreTest",
                "1 passed, 2 failed");

        // A build that fails before its tests leaves them to the next run.
        write("faults", "exit 1");
        run("--failed", 1);
        write("faults", "");
        run("--failed", 0);
        assertThat(calls()).containsExactly("dev lint java",
                INTEROP + " -pl e2e,service -am -Dtest=a.StoreTest -Dit.test=a.PageIT");
        assertThat(run("--failed", 0)).contains("Nothing has failed.");
    }

    @Test
    void repeatsAllTestsOfABuildThatHasEndedEarly() throws Exception {
        write("faults", "report service surefire a.StoreTest failure; exit 1");
        run("gate-tests", 1);
        write("faults", "");
        run("--failed", 0);
        assertThat(calls()).containsExactly(INTEROP);
    }

    @Test
    void aFailedTestBelongsToItsOwnStep() throws Exception {
        write("faults", "[[ $0 != */mvn ]] || report service surefire a.StoreTest failure");
        assertThat(run("", 1)).contains("verify FAILED", "gate-tests passed");
    }

    @Test
    void theGateNamesWhatItLeavesOut() throws Exception {
        write("faults", "");
        assertThat(run("", 0)).contains("full\": editors clients applications service libraries");
        // The lint of Java runs beside the first two.
        assertThat(calls()).hasSize(5).containsSubsequence("dev lint java", INTEROP)
                .containsSubsequence("test-demo --first-page", "mvn -B -ntp verify" + OPTIONS, INTEROP, "dev lint js");
    }

    @Test
    void theFirstPartHasAllClassesOfNoOtherPart() throws Exception {
        write("faults", "");
        assertThat(run("full", 0)).doesNotContain("Left out");
        assertThat(calls()).contains("test-demo ", "test-installation ", "test-released target/packages");
        for (String option : List.of("-Dtest=", "-Dit.test=")) {
            List<List<String>> parts = calls().stream()
                    .filter(call -> call.contains("-Dit.test=") && !call.contains("released"))
                    .map(call -> List.of(call.split(option)[1].split(" ")[0].split(","))).toList();
            assertThat(parts).hasSize(5);
            assertThat(parts.getFirst().getFirst()).isIn("*Test", "*IT");
            assertThat(parts.getFirst().stream().skip(1)).containsExactlyElementsOf(parts.stream().skip(1)
                    .flatMap(List::stream).filter(each -> !each.equals("none")).map(each -> "!" + each).toList());
        }
    }

    @Test
    void theFullRunHasTheGateUnlessThisCommitHasPassedIt() throws Exception {
        write("faults", "[[ $0 != */mvn ]] || report core surefire a.MapTest system-out");
        run("full", 0);
        assertThat(calls()).contains("dev lint java", "mvn -B -ntp verify" + OPTIONS, INTEROP, "dev lint js");

        write("faults", "");
        assertThat(run("full", 0)).contains("already passed: first-page verify lint-java gate-tests lint-js",
                "1 passed");
        assertThat(calls())
                .noneMatch(call -> call.contains(" lint ") || call.contains(" verify ") || call.equals(INTEROP));

        write("changes", " M pom.xml");
        assertThat(run("full", 0)).doesNotContain("already passed");
        write("changes", "");
        run("", 0);
        write("commit", "second");
        assertThat(run("full", 0)).doesNotContain("already passed");
    }

    @Test
    void repeatedClassesDoNotPassTheGateForTheirCommit() throws Exception {
        write("faults", "[[ $1 != interop ]] || report e2e failsafe a.PageIT error");
        run("", 1);
        write("faults", "");
        run("--failed", 0);
        run("full", 0);
        assertThat(calls()).contains(INTEROP);
    }

    @Test
    void thePartsShareOneBuildAndDoNotRunWithoutIt() throws Exception {
        write("faults", "");
        run("editors clients", 0);
        assertThat(calls()).hasSize(3).filteredOn(call -> call.contains("pre-integration-test")).hasSize(1);

        write("faults", "[[ $* != *editors* ]] || report e2e failsafe a.PageIT error");
        run("editors clients", 1);
        write("faults", "");
        run("--failed", 0);
        assertThat(calls()).hasSize(2).last().asString().endsWith("-Dit.test=a.PageIT");

        write("faults", "exit 1");
        assertThat(run("editors clients", 1)).contains("package FAILED", "editors FAILED", "clients FAILED");
        assertThat(calls()).hasSize(1);
    }

    @Test
    void onlyAWholeBuildOfTheLibrariesReplacesThatOfTheParts() throws Exception {
        write("faults", """
                [[ $1 != interop ]] || report jvm surefire a.StoreTest failure
                [[ $1 != -B || $* != *editors* ]] || report e2e failsafe a.PageIT error""");
        assertThat(run("editors libraries", 1)).containsSubsequence("libraries FAILED", "package passed",
                "editors FAILED");
        assertThat(calls()).hasSize(2).noneMatch(call -> call.contains("pre-integration-test"));

        write("faults", "");
        run("--failed", 0);
        assertThat(calls()).hasSize(3).element(1).asString().contains("pre-integration-test");

        write("faults", "[[ $1 != interop ]] || exit 1");
        assertThat(run("editors libraries", 1)).contains("libraries FAILED", "editors passed");
        assertThat(calls()).hasSize(3).element(1).asString().contains("pre-integration-test");
    }

    @Test
    void upToThreeFlakyTestsMayFail() throws Exception {
        write("faults", "report e2e failsafe a.PageIT failure flaky");
        write("PageIT.java", "@Tag(\"flaky\")\n".repeat(3));
        run("flaky", 0);
        assertThat(calls()).singleElement().asString().contains("groups=flaky");
        write("PageIT.java", "@Tag(\"flaky\")\n".repeat(4));
        assertThat(run("flaky", 1)).contains("flaky: 4. The limit is 3.");
    }

    @Test
    void refusesToRepeatWithoutAnEarlierRun() throws Exception {
        assertThat(run("--failed", 2)).contains("no earlier run");
    }

    private void write(String name, String script) throws IOException {
        Path file = clone.resolve(name);
        Files.createDirectories(file.getParent());
        Files.setPosixFilePermissions(Files.writeString(file, script), PosixFilePermissions.fromString("rwx------"));
    }

    private List<String> calls() throws IOException {
        return Files.readAllLines(clone.resolve("calls"));
    }

    private String run(String arguments, int status) throws IOException, InterruptedException {
        Files.deleteIfExists(clone.resolve("calls"));
        Process run = new ProcessBuilder("bash", "-c",
                "PATH=$PWD/bin:$PATH LARGE_CORPORA= .ci/run " + arguments)
                .directory(clone.toFile()).redirectErrorStream(true).start();
        String output = new String(run.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(run.waitFor()).as(output).isEqualTo(status);
        return output;
    }
}
