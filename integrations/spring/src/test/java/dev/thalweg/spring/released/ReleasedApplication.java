package dev.thalweg.spring.released;

import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.spring.test.TestClients;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.BiFunction;
import javax.sql.DataSource;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.io.FileSystemResource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.init.ResourceDatabasePopulator;
import org.springframework.util.FileSystemUtils;

/** An application that runs on a copy of the tables and documents that a release has stored, with a client of Bob. */
record ReleasedApplication(ConfigurableApplicationContext context, JdbcTemplate sql, ThalwegClient client)
        implements
            AutoCloseable {
    static Path dataOf(String release) {
        return Path.of(System.getProperty("thalweg.root"), "e2e/released/data", release, "links");
    }

    /** @param application starts it with the folder of its documents and the URL of its database */
    static ReleasedApplication start(String release, Path folder,
            BiFunction<Path, String, ConfigurableApplicationContext> application) throws IOException {
        Path data = dataOf(release);
        FileSystemUtils.copyRecursively(data.resolve("documents"), folder);
        String url = "jdbc:h2:mem:released-" + release + ";DB_CLOSE_DELAY=-1";
        DataSource database = new DriverManagerDataSource(url, "sa", "");
        new ResourceDatabasePopulator(false, false, "UTF-8", new FileSystemResource(data.resolve("tables.sql")))
                .execute(database);
        ConfigurableApplicationContext context = application.apply(folder, url);
        return new ReleasedApplication(context, new JdbcTemplate(database),
                context.getBean(TestClients.class).of("bob"));
    }

    @Override
    public void close() {
        client.close();
        context.close();
    }
}
