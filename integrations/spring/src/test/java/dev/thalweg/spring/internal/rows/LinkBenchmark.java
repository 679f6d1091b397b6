package dev.thalweg.spring.internal.rows;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.spring.RowLink;
import dev.thalweg.spring.internal.rows.Clinic.Form;
import dev.thalweg.spring.internal.rows.Clinic.Owner;
import dev.thalweg.spring.internal.rows.Clinic.OwnerForm;
import dev.thalweg.spring.test.TestClients;
import dev.thalweg.spring.visits.VisitBenchmark;
import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import javax.sql.DataSource;
import org.aopalliance.intercept.MethodInterceptor;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.JdbcTemplate;

/** Measures the edits, polls and visits of a link with PostgreSQL, for {@code ./dev bench linked-rows}. Builds do not run it. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.MethodName.class)
class LinkBenchmark {
    private static final int EDITS = Integer.getInteger("thalweg.bench.edits", 1000);
    private static final int CHANGES = 10;
    private static final Duration IDLE = Duration.ofSeconds(20);
    private static final AtomicLong STATEMENTS = new AtomicLong();

    static class Links {
        @Bean
        RowLink owners() {
            return Clinic.link("owner-");
        }

        @Bean
        static BeanPostProcessor countStatements() {
            return new BeanPostProcessor() {
                @Override
                public Object postProcessAfterInitialization(Object bean, String name) {
                    return counting(bean);
                }
            };
        }
    }

    private final List<String> report = new ArrayList<>();

    @Test
    @Timeout(1800)
    void forms(@TempDir Path folder) throws Exception {
        try (DatabaseServer server = DatabaseServer.postgres();
                var application = Clinic.start(Links.class, server.url(), "thalweg.embedded.data=" + folder,
                        "spring.jpa.properties.hibernate.cache.use_second_level_cache=false");
                ThalwegClient user = application.getBean(TestClients.class).of("ada")) {
            JdbcTemplate sql = new JdbcTemplate(application.getBean(DataSource.class));
            sql.execute(
                    "create index on pet (owner_id); create index on visit (pet_id); create index on task (pet_id)");
            for (int key = 0; key <= 1000; key++) {
                Clinic.insert(sql, key);
            }
            sql.update("insert into pet (owner_id, name) select 0, 'Pet ' || n from generate_series(1, 97) n");
            sql.execute("analyze");

            report.add("| change of one field | median | 99th percentile | statements |\n| --- | --: | --: | --: |");
            measureEdits("a JPA transaction, without Thalweg", city -> {
                try (EntityManager entities = application.getBean(EntityManagerFactory.class).createEntityManager()) {
                    entities.getTransaction().begin();
                    entities.find(Owner.class, 2L).city = city;
                    entities.getTransaction().commit();
                }
            });
            OwnerForm content = new OwnerForm("Oldtown", "111", null, null, null, null, List.of(Clinic.pet("Leo")));
            measureForm("a document without a link",
                    Edits.result(user.open("plain", Clinic.TYPE, form -> form.tree().initialize(content))));
            measureForm("a linked form with 3 child rows", open(user, 1));
            measureForm("a linked form with 100 child rows", open(user, 0));
            assertThat(sql.queryForList("select city from owner where id <= 2", String.class))
                    .containsOnly("City " + (EDITS - 1));

            report.add("\n| open forms | statements per second | longest time until a form has an update |"
                    + "\n| --: | --: | --: |");
            List<SharedDocument<Form>> forms = new ArrayList<>();
            for (int count : List.of(100, 1000)) {
                while (forms.size() < count) {
                    forms.add(open(user, forms.size() + 1));
                }
                measurePolls(forms, sql);
            }
        }
    }

    @Test
    @Timeout(1800)
    void texts(@TempDir Path folder) throws Exception {
        new LinkedTextBenchmark(report).measure(folder);
    }

    @Test
    @Timeout(1800)
    void visits(@TempDir Path folder) throws Exception {
        report.addAll(VisitBenchmark.measure(folder));
    }

    @AfterAll
    void writeReport() throws IOException {
        Files.write(Path.of("target", "linked-rows.txt"), report);
    }

    private static SharedDocument<Form> open(ThalwegClient user, int key) {
        return Edits.result(user.openExisting("owner-" + key, Clinic.TYPE));
    }

    private void measureForm(String name, SharedDocument<Form> document) {
        try (document) {
            measureEdits(name, city -> Edits.save(document, form -> form.owner().set("city", city)));
        }
    }

    /* The median of the statements leaves out those of polls. */
    private void measureEdits(String name, Consumer<String> setCity) {
        for (int i = 0; i < EDITS; i++) {
            setCity.accept("Warm-up " + i);
        }
        long[] nanos = new long[EDITS];
        long[] statements = new long[EDITS];
        for (int i = 0; i < EDITS; i++) {
            STATEMENTS.set(0);
            long start = System.nanoTime();
            setCity.accept("City " + i);
            nanos[i] = System.nanoTime() - start;
            statements[i] = STATEMENTS.get();
        }
        Arrays.sort(nanos);
        Arrays.sort(statements);
        report.add(String.format(Locale.ROOT, "| %s | %.1f ms | %.1f ms | %d |", name, nanos[EDITS / 2] / 1e6,
                nanos[EDITS * 99 / 100] / 1e6, statements[EDITS / 2]));
    }

    private void measurePolls(List<SharedDocument<Form>> forms, JdbcTemplate sql) throws InterruptedException {
        // The first poll of a form also refreshes it, so this waits for that of the last one.
        update(forms, forms.size(), sql);
        long longest = 0;
        for (int i = 0; i < CHANGES; i++) {
            longest = Math.max(longest, update(forms, 1 + i * forms.size() / CHANGES, sql));
        }
        STATEMENTS.set(0);
        Thread.sleep(IDLE);
        report.add(String.format(Locale.ROOT, "| %,d | %.1f | %.1f s |", forms.size(),
                (double) STATEMENTS.get() / IDLE.toSeconds(), longest / 1e9));
    }

    /* Changes a row with SQL, and returns the nanoseconds until its form has the value. */
    private static long update(List<SharedDocument<Form>> forms, int key, JdbcTemplate sql) {
        String city = "Moved " + forms.size();
        long start = System.nanoTime();
        sql.update("update owner set city = ? where id = ?", city, key);
        Edits.soon().until(() -> forms.get(key - 1).read(form -> form.owner().value().city()).equals(city));
        return System.nanoTime() - start;
    }

    /* Wraps the objects of JDBC, and returns others as they are. */
    private static Object counting(Object target) {
        if (!(target instanceof DataSource || target instanceof Connection || target instanceof Statement)) {
            return target;
        }
        ProxyFactory proxy = new ProxyFactory(target);
        proxy.addAdvice((MethodInterceptor) call -> {
            String method = call.getMethod().getName();
            if (method.startsWith("execute")) {
                STATEMENTS.incrementAndGet();
            }
            return method.equals("unwrap") ? call.proceed() : counting(call.proceed());
        });
        return proxy.getProxy();
    }
}
