package dev.thalweg.samples.shop;

import dev.thalweg.crdt.BoundedCounter;
import dev.thalweg.jvm.Shared;
import dev.thalweg.replication.data.Consistency;
import dev.thalweg.replication.data.DataType;
import dev.thalweg.replication.data.DistributedData;
import dev.thalweg.replication.data.WriteReply;
import java.util.Objects;

/** The stock of each article. A node sells only what it has received, so no article is sold twice. */
record Stock(Shared<DistributedData> store) {
    static final DataType<BoundedCounter> TYPE = new DataType<>("stock", BoundedCounter.ZERO, BoundedCounter::read);

    private static final int TIMEOUT_MILLIS = 3_000;

    /** Returns whether a majority of the nodes has stored the receipt. It counts in either case. */
    boolean receive(String article, int count) {
        return change(article, (stock, replica) -> stock.increment(replica, count));
    }

    /** Returns whether a majority of the nodes has stored the sale. It counts in either case. */
    boolean sell(String article) {
        return change(article, (stock, replica) -> {
            if (stock.rights(replica) < 1) {
                throw new IllegalArgumentException("this node has no " + article + " to sell");
            }
            return stock.decrement(replica, 1);
        });
    }

    private boolean change(String article, DistributedData.Change<BoundedCounter> change) {
        return store.<WriteReply>ask((data, answer) -> data.update(TYPE.key(article), change, Consistency.majority(),
                TIMEOUT_MILLIS, answer)).join() instanceof WriteReply.Written;
    }

    String describe(String article) {
        return store.read(data -> {
            BoundedCounter stock = Objects.requireNonNullElse(data.get(TYPE.key(article)), BoundedCounter.ZERO);
            return (long) stock.total() + ", here " + (long) stock.rights(data.replica());
        });
    }
}
