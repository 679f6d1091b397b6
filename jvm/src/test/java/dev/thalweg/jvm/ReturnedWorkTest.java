package dev.thalweg.jvm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.thalweg.container.ReturnedWork;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.rules.EditRule;
import dev.thalweg.schema.DocumentType;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Java programs get rejected work back as the type of their document. */
class ReturnedWorkTest {
    private static final DocumentType<SharedString> TYPE = DocumentType
            .of(parts -> parts.object("log", SharedString.TYPE));
    private static final String ENTRY = "Wind backing south-west, two reefs";
    private static final String REASON = "The voyage has ended";

    private final InMemoryService service = ThalwegClient.inMemory().rule(EditRule.of(TYPE, id -> true, edit -> {
        if (!edit.creates()) {
            edit.reject(REASON);
        }
    }));
    private final ThalwegClient client = service.client("Ines");

    @AfterEach
    void close() {
        service.close();
    }

    @Test
    void aStoreKeepsItUntilItIsDismissed(@TempDir Path store) {
        List<ReturnedWork<SharedString>> returned = new CopyOnWriteArrayList<>();
        try (SharedDocument<SharedString> log = client.open("log", TYPE, store).join()) {
            log.onReturnedWork(returned::add);
            typeOffline(log);
            await().until(() -> returned.size() == 1);
        }
        try (SharedDocument<SharedString> log = client.open("log", TYPE, store).join()) {
            log.onReturnedWork(returned::add);
            assertThat(returned).hasSize(2).allSatisfy(work -> {
                assertThat(work.document().getText()).isEqualTo(ENTRY);
                assertThat(work.reason()).isEqualTo(REASON);
            });
            returned.get(1).dismiss();
        }
        try (SharedDocument<SharedString> log = client.open("log", TYPE, store).join()) {
            log.onReturnedWork(returned::add);
            assertThat(returned).hasSize(2);
            assertThat(log.<String>read(SharedString::getText)).isEmpty();
        }
    }

    @Test
    void theListenerForUnsentWorkReceivesItWithoutAStore() {
        List<String> texts = new CopyOnWriteArrayList<>();
        SharedDocument<SharedString> log = client.open("log", TYPE).join();
        log.onUnsentWork(work -> texts.add(work.document().getText()));
        typeOffline(log);
        await().untilAsserted(() -> assertThat(texts).containsExactly(ENTRY));
    }

    private static void typeOffline(SharedDocument<SharedString> log) {
        log.onRejectedEdit(edit -> {});
        log.disconnect();
        for (char key : ENTRY.toCharArray()) {
            log.edit(text -> text.insertText(text.getLength(), String.valueOf(key)));
        }
        log.connect();
    }
}
