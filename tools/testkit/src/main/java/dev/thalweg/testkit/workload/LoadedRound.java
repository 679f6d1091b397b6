package dev.thalweg.testkit.workload;

import dev.thalweg.dds.SharedObject;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.storage.SummaryNode;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Rounds with channels that are loaded from a summary.
 *
 * @param <C> the handle
 */
final class LoadedRound<C extends SharedObject<?, ?>> implements Workload.Round {
    /** Loads the channel of a client. */
    interface Loader<C> {
        C load(String client, SummaryNode.Tree summary) throws ProtocolException;
    }

    private final Function<C, String> digest;
    /* Released when it has run, so that a summary does not count as memory of the channels. */
    private @Nullable Runnable work;
    private List<C> channels = List.of();

    private LoadedRound(Function<C, String> digest) {
        this.digest = digest;
    }

    /** Returns a round that loads one channel and reads from it. */
    static <C extends SharedObject<?, ?>> Workload.Round loading(SummaryNode.Tree summary, Loader<C> loader,
            Consumer<C> read, Function<C, String> digest) {
        LoadedRound<C> round = new LoadedRound<>(digest);
        round.work = () -> {
            round.channels = List.of(load(loader, "reader", summary));
            read.accept(round.channels.get(0));
        };
        return round;
    }

    /** Returns a round in which clients edit what they have loaded before. */
    static <C extends SharedObject<?, ?>> Workload.Round editing(SummaryNode.Tree summary, Loader<C> loader, int count,
            Consumer<Clients<C>> edits, Function<C, String> digest) {
        Clients<C> clients = new Clients<>(count, name -> load(loader, name, summary));
        LoadedRound<C> round = new LoadedRound<>(digest);
        round.channels = clients.channels();
        round.work = () -> edits.accept(clients);
        return round;
    }

    private static <C> C load(Loader<C> loader, String client, SummaryNode.Tree summary) {
        try {
            return loader.load(client, summary);
        } catch (ProtocolException e) {
            throw new IllegalStateException("cannot load the summary", e);
        }
    }

    @Override
    public void play() {
        Objects.requireNonNull(work).run();
        work = null;
    }

    @Override
    public String end() {
        String first = digest.apply(channels.get(0));
        for (C channel : channels.subList(1, channels.size())) {
            String other = digest.apply(channel);
            if (!other.equals(first)) {
                throw new IllegalStateException("the channels differ: " + first + " and " + other);
            }
        }
        return first;
    }
}
