package dev.thalweg.service.internal.levee;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/** Runs the externally visible cases of Levee's own tests, in both protocol versions. */
class LeveeCasesTest {
    private static LeveeService service;

    @BeforeAll
    static void start(@TempDir Path folder) throws Exception {
        service = new LeveeService(folder);
    }

    @AfterAll
    static void stop() throws Exception {
        service.close();
    }

    private record Case(String name, List<String> lines) {}

    @TestFactory
    List<DynamicTest> json() throws Exception {
        return tests("sockets.txt", Serializer.JSON);
    }

    @TestFactory
    List<DynamicTest> messagePack() throws Exception {
        return tests("sockets.txt", Serializer.MESSAGE_PACK);
    }

    @TestFactory
    List<DynamicTest> requests() throws Exception {
        return tests("requests.txt", Serializer.JSON);
    }

    @TestFactory
    List<DynamicTest> accounts() throws Exception {
        return tests("accounts.txt", Serializer.JSON);
    }

    @Test
    void scriptsCanReceiveMessagesAsFromLevee(@TempDir Path folder) throws Exception {
        try (LeveeService other = new LeveeService(folder)) {
            other.useLeveeResponses();
            try (Script script = new Script(other, Serializer.JSON, "script")) {
                script.run("""
                        A connect
                        B connect
                        token T
                        GET /deltas/fluid/$doc Bearer:$T
                        = 200 {'value':[{'sequenceNumber':1},{'sequenceNumber':2}]}
                        GET /deltas/fluid/$doc?from=1&to=2 Bearer:$T
                        = 200 {'value':[{'sequenceNumber':2}]}
                        GET /deltas/fluid/$doc?from=1&to=2 Bearer:$T json
                        = 200 {'value':[{'sequenceNumber':1},{'sequenceNumber':2}]}
                        GET /deltas/fluid/$doc?from=0&to=2 Basic:$T
                        = 200 [{'sequenceNumber':1}]""".lines().toList());
            }
        }
    }

    private static List<DynamicTest> tests(String file, Serializer serializer) throws IOException {
        List<DynamicTest> tests = new ArrayList<>();
        for (Case each : cases(file)) {
            String document = file.charAt(0) + "-" + serializer.ordinal() + "-" + tests.size();
            tests.add(DynamicTest.dynamicTest(each.name(), () -> {
                try (Script script = new Script(service, serializer, document)) {
                    script.run(each.lines());
                }
            }));
        }
        return tests;
    }

    private static List<Case> cases(String file) throws IOException {
        List<Case> cases = new ArrayList<>();
        try (InputStream in = LeveeCasesTest.class.getResourceAsStream("/levee/" + file)) {
            for (String line : new String(in.readAllBytes(), StandardCharsets.UTF_8).split("\n")) {
                if (line.startsWith("== ")) {
                    cases.add(new Case(line.substring(3), new ArrayList<>()));
                } else if (!line.isBlank() && !line.startsWith("#")) {
                    cases.get(cases.size() - 1).lines().add(line);
                }
            }
        }
        return cases;
    }
}
