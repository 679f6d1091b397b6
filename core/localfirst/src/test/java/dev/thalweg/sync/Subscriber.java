package dev.thalweg.sync;

import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.platform.Failure;
import dev.thalweg.sync.internal.HubMessages;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Records the messages of a hub. */
final class Subscriber implements SyncHub.Listener {
    final List<String> texts = new ArrayList<>();
    String reason = "";
    @Nullable
    Failure why;

    @Override
    public void told(String text) {
        texts.add(text);
    }

    @Override
    public void closed(Failure failure) {
        why = failure;
        reason = failure.message();
    }

    HubMessages.Told last() throws ProtocolException {
        return HubMessages.read(JsonValue.parse(texts.get(texts.size() - 1)));
    }
}
