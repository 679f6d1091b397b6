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

    private enum Kind {
        PLAIN("plain text", "Part %d: %s.\n"),
        HTML("HTML", "<p><strong>Part %d:</strong> %s.</p>"),
        KEPT("HTML with classes", "<p class=\"part\"><strong class=\"number\">Part %d:</strong> %s.</p>");

        final String title;
        final String paragraph;

        Kind(String title, String paragraph) {
            this.title = title;
            this.paragraph = paragraph;
        }
    }

    static class Links {
        @Bean
        RowLink articles() {
            return Catalog.link("article-");
        }

        @Bean
        RowLink kept() {
            return Catalog.link("kept-");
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
            for (Kind kind : Kind.values()) {
                for (int kilobytes : List.of(2, 20, 200)) {
                    measure(1, kind, kilobytes);
                }
            }
            measure(TYPISTS, Kind.HTML, 20);
            measure(TYPISTS, Kind.KEPT, 20);
        }
    }

    /* Each typist has a text of its own. A single one does not pause between its bursts. */
    private void measure(int typists, Kind kind, int kilobytes) {
        boolean html = kind != Kind.PLAIN;
        int before = key;
        List<SharedDocument<Page>> pages = IntStream.range(0, typists).mapToObj(i -> open(kind, kilobytes)).toList();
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
                typists == 1 ? "" : typists + " typists, each in ", kind.title, kilobytes,
                nanos[nanos.length / 2] / 1e6, nanos[nanos.length * 99 / 100] / 1e6, nanos[nanos.length - 1] / 1e6));
    }

    private SharedDocument<Page> open(Kind kind, int kilobytes) {
        boolean html = kind != Kind.PLAIN;
        StringBuilder value = new StringBuilder();
        // The size is that without the classes, so that both kinds of HTML have the same text.
        for (int size = 0; size < 1000 * kilobytes;) {
            String words = "valve, seal and ring ".repeat(10);
            value.append(kind.paragraph.formatted(size, words));
            size += (html ? Kind.HTML : kind).paragraph.formatted(size, words).length();
        }
        Catalog.insert(sql, ++key, html ? "" : value.toString(), html ? value.toString() : "");
        return Edits.result(user.openExisting((kind == Kind.KEPT ? "kept-" : "article-") + key, Catalog.TYPE));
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
