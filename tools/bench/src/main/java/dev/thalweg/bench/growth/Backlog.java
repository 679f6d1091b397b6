package dev.thalweg.bench.growth;

/** A client that makes many separate edits offline, and then reconnects and sends them. */
final class Backlog implements Grown {
    private final Document document = new Document(1, 0);
    private final int size;
    private int pending;

    /** @param size the number of edits before each reconnect */
    Backlog(int size) {
        this.size = size;
    }

    @Override
    public int perRound(int operations) {
        return Math.ceilDiv(operations, size) * size;
    }

    @Override
    public void once(int i) {
        if (pending == 0) {
            document.connect(false);
        }
        document.once(i);
        if (++pending == size) {
            pending = 0;
            document.connect(true);
        }
    }

    @Override
    public void check(int last) {
        document.check(last);
    }
}
