package dev.thalweg.samples.shop;

import dev.thalweg.jvm.ServiceException;
import dev.thalweg.jvm.Shared;
import dev.thalweg.replication.eventsourcing.EntityKind;
import dev.thalweg.replication.eventsourcing.EventPage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Semaphore;

/**
 * A projection: how often each article was put into any cart. Its file stands for a table of the application. It has the counts
 * and the offset, which must be written together.
 */
final class Demand implements Runnable {
    private static final int FOREIGN_OFFSET = 409;

    private final Shared<EntityKind<String, String, List<String>>> carts;
    private final Path file;
    private final Semaphore stored = new Semaphore(0);
    private final Map<String, Integer> counts = new ConcurrentSkipListMap<>();
    private String offset = EntityKind.START;

    Demand(Shared<EntityKind<String, String, List<String>>> carts, Path file) throws IOException {
        this.carts = carts;
        this.file = file;
        if (Files.exists(file)) {
            List<String> lines = Files.readAllLines(file);
            offset = lines.getFirst();
            lines.stream().skip(1).map(line -> line.split(" ", 2))
                    .forEach(row -> counts.put(row[1], Integer.parseInt(row[0])));
        }
        carts.subscribe(kind -> stored.release());
    }

    @Override
    public void run() {
        try {
            while (true) {
                stored.drainPermits();
                if (!readPage()) {
                    stored.acquire();
                }
            }
        } catch (IOException | InterruptedException | RuntimeException e) {
            System.err.println("the projection has stopped: " + e.getMessage());
        }
    }

    /* Returns whether there are more events. */
    private boolean readPage() throws IOException {
        EventPage<String> page;
        try {
            page = carts.<EventPage<String>>ask((kind, answer) -> kind.events(offset, 500, answer)).join();
        } catch (CompletionException e) {
            if (!(e.getCause() instanceof ServiceException failure && failure.failure().code() == FOREIGN_OFFSET)) {
                throw e;
            }
            System.out.println("the folder was restored, so the projection starts again");
            counts.clear();
            offset = EntityKind.START;
            return true;
        }
        page.events().forEach(event -> counts.merge(event.event(), 1, Integer::sum));
        offset = page.next();
        List<String> lines = new ArrayList<>(List.of(offset));
        counts.forEach((article, count) -> lines.add(count + " " + article));
        Path next = Files.write(file.resolveSibling(file.getFileName() + ".new"), lines);
        Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
        return page.more();
    }

    @Override
    public String toString() {
        return counts.toString();
    }
}
