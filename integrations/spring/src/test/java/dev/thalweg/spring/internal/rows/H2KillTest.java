package dev.thalweg.spring.internal.rows;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.testkit.process.ProcessCommand;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import org.h2.engine.Constants;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The H2 of the samples and the tutorial keeps its commits through a kill. H2 2.5.252 does not: when it begins to reuse
 * space in its file, it writes the previous chunk into the file's header, so that recovery misses the new ones.
 */
class H2KillTest {
    private static final Path ROOT = Path.of(System.getProperty("thalweg.root"));
    private static final String SETTINGS = ";WRITE_DELAY=0;DB_CLOSE_ON_EXIT=FALSE";

    static class Writer {
        public static void main(String[] arguments) throws SQLException, InterruptedException {
            Statement sql = DriverManager.getConnection(arguments[0]).createStatement();
            // Space is reused after this time, which is 45 seconds by default.
            sql.execute("set retention_time 1000");
            sql.execute("create table counter (id int primary key, edits int) as select 1, 0");
            for (int edit = 1; edit <= 11; edit++) {
                if (edit == 11) {
                    Thread.sleep(1100);
                }
                sql.execute("update counter set edits = edits + 1");
            }
            Runtime.getRuntime().halt(0);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"samples/approval", "samples/board", "samples/customers"})
    void aSampleHasTheTestedVersionAndSettings(String sample) {
        assertThat(ROOT.resolve(sample + "/pom.xml")).content().contains(version());
        assertThat(ROOT.resolve(sample + "/src/main/resources/application.properties")).content().contains(SETTINGS);
    }

    @Test
    void theTutorialHasThemToo() {
        assertThat(ROOT.resolve("docs/tutorial.md")).content().contains(version(), SETTINGS);
    }

    private static String version() {
        return "<h2.version>" + Constants.VERSION + "</h2.version>";
    }

    @Test
    @Tag("slow")
    void commitsInReusedSpaceSurviveAKill(@TempDir Path folder) throws IOException, SQLException {
        String url = "jdbc:h2:file:" + folder.resolve("tables") + SETTINGS;
        ProcessCommand.java(List.of("-XX:TieredStopAtLevel=1", "-cp", System.getProperty("java.class.path"),
                Writer.class.getName(), url)).run();
        try (Connection connection = DriverManager.getConnection(url);
                ResultSet counter = connection.createStatement().executeQuery("select edits from counter")) {
            assertThat(counter.next()).isTrue();
            assertThat(counter.getInt(1)).isEqualTo(11);
        }
    }
}
