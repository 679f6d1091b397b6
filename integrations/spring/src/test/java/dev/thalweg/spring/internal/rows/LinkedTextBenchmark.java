package dev.thalweg.spring.internal.rows;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.dds.string.SharedString;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.spring.RowLink;
import dev.thalweg.spring.internal.rows.Catalog.Page;
import dev.thalweg.spring.test.TestClients;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import javax.sql.DataSource;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.JdbcTemplate;

/** Measures bursts of three keys in linked texts, as a part of {@link LinkBenchmark}. */
final class LinkedTextBenchmark {
    private static final int BURSTS = Integer.getInteger("thalweg.bench.bursts", 100);
    private static final int TYPISTS = Integer.getInteger("thalweg.bench.typists", 50);
    private static final long INTERVAL = Duration.ofMillis(500).toNanos();
    private static final String KEYS = "~ab";

    static class Links {
        @Bean
        RowLink articles() {
            return Catalog.link("article-");
        }
    }

    private final List<String> report;
    private JdbcTemplate sql;
    private ThalwegClient user;
    private int key;

    LinkedTextBenchmark(List<String> report) {
        this.report = report;
    }

    void measure(Path folder) throws Exception {
        try (DatabaseServer server = DatabaseServer.postgres();
                var application = Clinic.start(Links.class, server.url(), "thalweg.embedded.data=" + folder,
                        "spring.jpa.properties.hibernate.cache.use_second_level_cache=false");
                ThalwegClient client = application.getBean(TestClients.class).of("ada")) {
            sql = new JdbcTemplate(application.getBean(DataSource.class));
            user = client;
            report.add("\n| from the end of a burst until it is saved | median | 99th percentile | longest |"
                    + "\n| --- | --: | --: | --: |");
            for (boolean html : List.of(false, true)) {
                for (int kilobytes : List.of(2, 20, 200)) {
                    measure(1, html, kilobytes);
                }
            }
            measure(TYPISTS, true, 20);
        }
    }

    /* Each typist has a text of its own. A single one does not pause between its bursts. */
    private void measure(int typists, boolean html, int kilobytes) {
        int before = key;
        List<SharedDocument<Page>> pages = IntStream.range(0, typists).mapToObj(i -> open(html, kilobytes)).toList();
        List<CompletableFuture<long[]>> results = new ArrayList<>();
        try (var threads = Executors.newCachedThreadPool()) {
            long start = System.nanoTime();
            for (SharedDocument<Page> page : pages) {
                long first = start + results.size() * INTERVAL / typists;
                results.add(CompletableFuture.supplyAsync(() -> type(page, html, first, typists > 1), threads));
            }
        }
        long[] nanos = results.stream().flatMapToLong(each -> LongStream.of(each.join()).skip(BURSTS)).sorted()
                .toArray();
        assertThat(sql.queryForList("select concat(notes, body) from article where id > ?", String.class, before))
                .hasSize(typists).allMatch(text -> text.contains(KEYS.repeat(2 * BURSTS)));
        pages.forEach(SharedDocument::close);
        report.add(String.format(Locale.ROOT, "| %s%s of %d kB | %.1f ms | %.1f ms | %.1f ms |",
                typists == 1 ? "" : typists + " typists, each in ", html ? "HTML" : "plain text", kilobytes,
                nanos[nanos.length / 2] / 1e6, nanos[nanos.length * 99 / 100] / 1e6, nanos[nanos.length - 1] / 1e6));
    }

    private SharedDocument<Page> open(boolean html, int kilobytes) {
        StringBuilder value = new StringBuilder();
        while (value.length() < 1000 * kilobytes) {
            value.append((html ? "<p><strong>Part %d:</strong> %s.</p>" : "Part %d: %s.\n").formatted(value.length(),
                    "valve, seal and ring ".repeat(10)));
        }
        Catalog.insert(sql, ++key, html ? "" : value.toString(), html ? value.toString() : "");
        return Edits.result(user.openExisting("article-" + key, Catalog.TYPE));
    }

    /* The first half warms up. A late burst counts from when it was due, so an overload shows. */
    private static long[] type(SharedDocument<Page> document, boolean html, long first, boolean paced) {
        long[] nanos = new long[2 * BURSTS];
        for (int i = 0; i < nanos.length; i++) {
            long due = paced ? first + i * INTERVAL : System.nanoTime();
            while (System.nanoTime() - due < 0) {
                LockSupport.parkNanos(due - System.nanoTime());
            }
            Edits.save(document, page -> {
                SharedString text = html ? page.body() : page.notes();
                KEYS.chars().forEach(each -> text.insertText(text.getLength() - 1000, Character.toString(each)));
            });
            nanos[i] = System.nanoTime() - due;
        }
        return nanos;
    }
}
