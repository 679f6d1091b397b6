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
              file=$1/target/$2-reports/TEST-$3-interop.xml
              mkdir -p "${file%/*}"
              printf '<testsuite name="%s" time="1">\\n<testcase name="a" classname="%s">\\n<%s >\\n' "$3" "$3" "$4" > "$file"
              until [ "$file" -nt calls ]; do touch "$file"; done
            }
            echo "${0##*/} $*" >> calls
            . ./faults
            """;
    private static final String INTEROP = "dev interop --fail-at-end -Dmaven.test.failure.ignore=true";

    @TempDir
    Path clone;

    @BeforeEach
    void install() throws IOException {
        for (String script : List.of(".ci/run", "tools/scripts/test-report")) {
            write(script, Files.readString(ROOT.resolve(script)));
        }
        for (String command : List.of("dev", "bin/mvn", "tools/scripts/test-demo", "tools/scripts/test-class-paths",
                "tools/scripts/test-installation")) {
            write(command, STAND_IN);
        }
        for (String program : List.of("tools/scripts/find-java", "bin/apt-get", "bin/kotlinc", "bin/weed", "bin/npm")) {
            write(program, "#!/bin/sh\n");
        }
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
        assertThat(run("", 1)).containsSubsequence("[NullAway]", "lint-java FAILED", "== interop", "interop FAILED",
                "installation passed", "Failed: ", "a.PageIT", "Failed: ", "a.StoreTest", "1 passed, 2 failed");

        // A build that fails before its tests leaves them to the next run.
        write("faults", "exit 1");
        run("--failed", 1);
        write("faults", "");
        run("--failed", 0);
        assertThat(calls()).containsExactly("dev lint java",
                INTEROP + " -pl e2e,service -am -Dsurefire.failIfNoSpecifiedTests=false"
                        + " -Dfailsafe.failIfNoSpecifiedTests=false -Dtest=a.StoreTest -Dit.test=a.PageIT");
        assertThat(run("--failed", 0)).contains("Nothing has failed.");
    }

    @Test
    void repeatsAllTestsOfABuildThatHasEndedEarly() throws Exception {
        write("faults", "report service surefire a.StoreTest failure; exit 1");
        run("interop", 1);
        write("faults", "");
        run("--failed", 0);
        assertThat(calls()).containsExactly(INTEROP);
    }

    @Test
    void aFailedTestBelongsToItsOwnStep() throws Exception {
        write("faults", "[[ $0 != */mvn ]] || report service surefire a.StoreTest failure");
        assertThat(run("", 1)).contains("verify FAILED", "interop passed");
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
        Process run = new ProcessBuilder("bash", "-c", "PATH=$PWD/bin:$PATH LARGE_CORPORA= .ci/run " + arguments)
                .directory(clone.toFile()).redirectErrorStream(true).start();
        String output = new String(run.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(run.waitFor()).as(output).isEqualTo(status);
        return output;
    }
}
