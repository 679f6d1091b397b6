package dev.thalweg.service.internal.postgres;

import static dev.thalweg.service.internal.postgres.TestDatabase.query;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

class UserNamedLikeSchemaTest {
    @Test
    void theStartWarnsAndItsAdviceHelps() throws Exception {
        PostgresSettings server = TestDatabase.create();
        query(TestDatabase.plain(server), "CREATE USER shop SUPERUSER");
        DataSource application = TestDatabase.plain(new PostgresSettings(server.url(), "shop", null));
        PostgresSettings service = new PostgresSettings(server.url() + "?currentSchema=shop", "shop", null);

        List<String> warnings = warnings(service);
        assertThat(warnings).hasSize(1);
        assertThat(query(application, "SELECT current_schema()")).isEqualTo("shop");

        query(application, warnings.getFirst().replaceFirst(".* run '(.*)'\\.", "$1"));
        assertThat(query(application, "SELECT current_schema()")).isEqualTo("public");
        assertThat(warnings(service)).isEmpty();
        assertThat(warnings(new PostgresSettings(service.url(), server.user(), null))).isEmpty();
    }

    private static List<String> warnings(PostgresSettings settings) throws Exception {
        Logger logger = (Logger) LoggerFactory.getLogger(PostgresDatabase.class);
        ListAppender<ILoggingEvent> log = new ListAppender<>();
        log.list = new CopyOnWriteArrayList<>();
        log.start();
        logger.addAppender(log);
        try {
            PostgresDatabase.open(settings).close();
        } finally {
            logger.detachAppender(log);
        }
        return log.list.stream().map(ILoggingEvent::getFormattedMessage).filter(text -> text.contains("\"shop\""))
                .toList();
    }
}
