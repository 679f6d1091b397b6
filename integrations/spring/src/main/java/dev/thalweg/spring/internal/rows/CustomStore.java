package dev.thalweg.spring.internal.rows;

import dev.thalweg.spring.Rows;
import dev.thalweg.spring.internal.rows.jpa.Contended;
import dev.thalweg.spring.internal.rows.model.Merge;
import dev.thalweg.spring.internal.rows.model.Row;
import dev.thalweg.spring.internal.rows.model.Table;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The rows of an application that has its own queries. */
record CustomStore<K, R>(Table table, LinkDefinition.Custom<K, R> source) implements RowStore {
    private record Request<K>(String tenantId, Set<K> keys, boolean forUpdate) implements Rows.Load<K> {}

    @Override
    public Class<K> keyType() {
        return source.keys();
    }

    @Override
    public Map<String, Row> load(String tenantId, Collection<String> keys) {
        return load(tenantId, keys, false);
    }

    private Map<String, Row> load(String tenantId, Collection<String> keys, boolean forUpdate) {
        Set<K> typed = keys.stream().map(key -> RowStore.key(keyType(), key)).collect(Collectors.toUnmodifiableSet());
        Map<String, Row> roots = new HashMap<>();
        source.rows().load(new Request<>(tenantId, typed, forUpdate)).forEach((key, record) -> {
            Row root = table.read(record);
            root.all().forEach(row -> row.key = row.isRoot() ? key.toString() : row.id);
            roots.put(root.key(), root);
        });
        return roots;
    }

    @Override
    public Merge lock(String tenantId, String key, Contended contended, Function<@Nullable Row, Merge> merge) {
        return merge.apply(load(tenantId, List.of(key), true).get(key));
    }

    @Override
    public void write(String tenantId, @Nullable Locale locale, Merge merge) {
        Map<String, Row> added = new HashMap<>();
        Object after = table.record(merge.root, row -> {
            if (row.key != null) {
                return row.key;
            }
            // The author's identifier could be the key of any row.
            String identifier = UUID.randomUUID().toString();
            added.put(identifier, row);
            return identifier;
        });
        source.rows().write(source.record().cast(merge.original), source.record().cast(after),
                new RowWrite<>(tenantId, RowStore.key(keyType(), merge.root.key()), locale, added));
    }
}
