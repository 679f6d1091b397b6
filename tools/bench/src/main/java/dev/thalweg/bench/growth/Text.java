package dev.thalweg.bench.growth;

import dev.thalweg.dds.string.SharedString;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.testkit.workload.Clients;
import java.util.SplittableRandom;

/** Two clients with a SharedString, one of which inserts and removes characters in turn, each at a random position. */
final class Text implements Grown {
    private static final int PASTED = 10_000;

    private final Clients<SharedString> clients = new Clients<>(SharedString.TYPE);
    private final SplittableRandom random = new SplittableRandom(7);

    /** @param size in characters, a multiple of 10,000 */
    Text(int size) {
        for (int i = 0; i < size / PASTED; i++) {
            clients.channel(0).insertText(i * PASTED, "some text ".repeat(PASTED / 10),
                    JsonObject.of("page", JsonValue.of(i)));
            clients.deliver();
        }
    }

    @Override
    public void once(int i) {
        SharedString string = clients.channel(0);
        int position = random.nextInt(string.getLength());
        if (i % 2 == 0) {
            string.insertText(position, "x");
        } else {
            string.removeText(position, position + 1);
        }
        clients.deliver();
    }

    @Override
    public void check(int last) {
        if (!clients.channel(0).getText().equals(clients.channel(1).getText())) {
            throw new IllegalStateException("the clients differ after operation " + last);
        }
    }
}
