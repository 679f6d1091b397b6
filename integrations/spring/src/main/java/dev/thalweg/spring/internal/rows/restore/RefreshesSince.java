package dev.thalweg.spring.internal.rows.restore;

import dev.thalweg.container.Container;
import dev.thalweg.container.Quorum;
import dev.thalweg.container.internal.replica.ReplicaObserver;
import dev.thalweg.container.internal.replica.ReplicaOperation;
import dev.thalweg.dds.SharedObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.server.internal.session.WriteThrough;
import dev.thalweg.spring.internal.rows.model.StoredValues;
import dev.thalweg.spring.internal.rows.model.Table;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Finds in the log after a version which texts refreshes have edited, and what migrations have done to widened fields. */
final class RefreshesSince implements ReplicaObserver {
    private record Cell(String rowId, Table.Column column) {}

    /** @param readable whether it has the present type */
    private record Stored(JsonValue json, boolean readable) {}

    private final Container follower;
    private final Table table;
    private final String part;
    /* The columns that have values of a narrower type in the version. */
    private final Set<Table.Column> widened;
    private final Set<String> editedPaths = new HashSet<>();
    /* Whether each change of its type has left a value equal. */
    private final Map<Cell, Boolean> leftEqual = new HashMap<>();
    private final Map<Table.Column, Boolean> allLeftEqual = new HashMap<>();
    private Map<Cell, Stored> beforeRefresh = Map.of();
    private int sequenceNumber = -1;

    /** @param follower is in the state of the version */
    RefreshesSince(Container follower, Table table, String part) {
        this.follower = follower;
        this.table = table;
        this.part = part;
        widened = form().all().flatMap(row -> row.components().filter(row::canBeWidened)).collect(Collectors.toSet());
    }

    private VersionRow form() {
        return VersionRow.earlier(table, part, follower, VersionRow.Widened.NONE);
    }

    @Override
    public void before(ReplicaOperation operation) {
        Quorum.Member sender = follower.quorum().member(operation.clientId());
        boolean isRefresh = sender == null || WriteThrough.isRefresh(sender.client().scopes());
        if (operation.sequenceNumber() != sequenceNumber) {
            sequenceNumber = operation.sequenceNumber();
            compare();
            beforeRefresh = isRefresh ? values() : Map.of();
        }
        String path = operation.path();
        if (isRefresh && path != null) {
            editedPaths.add(path);
        }
    }

    private Map<Cell, Stored> values() {
        Map<Cell, Stored> values = new HashMap<>();
        if (!widened.isEmpty()) {
            form().all().forEach(row -> row.components().filter(widened::contains).forEach(column -> {
                JsonValue json = row.json(column.field);
                if (json != null) {
                    values.put(new Cell(row.id, column),
                            new Stored(json, row.value(column) instanceof VersionRow.Decoded));
                }
            }));
        }
        return values;
    }

    /* Looks at what the latest message has done, if that was a refresh. */
    private void compare() {
        Map<Cell, Stored> afterRefresh = beforeRefresh.isEmpty() ? Map.of() : values();
        beforeRefresh.forEach((cell, before) -> {
            Stored after = afterRefresh.get(cell);
            if (after != null
                    && (before.readable != after.readable || before.json.getClass() != after.json.getClass())) {
                boolean equal = StoredValues.same(before.json, after.json);
                // Zero is the same in every unit.
                if (!equal || !StoredValues.isZero(before.json)) {
                    leftEqual.merge(cell, equal, Boolean::logicalAnd);
                    allLeftEqual.merge(cell.column, equal, Boolean::logicalAnd);
                }
            }
        });
        beforeRefresh = Map.of();
    }

    /** Returns whether it has seen the whole log up to a state. Only then do the other answers count. */
    boolean hasReached(Container present) {
        compare();
        return follower.sequenceNumber() == present.sequenceNumber();
    }

    /** Returns whether a refresh has edited a part. */
    boolean hasEdited(String name) {
        SharedObject<?, ?> edited = follower.initialObjects().get(name);
        return edited != null && editedPaths.contains(follower.path(edited));
    }

    /** Returns whether the migration has left a field equal. For a row that had no value then, the other rows tell. */
    boolean hasLeftEqual(String rowId, Table.Column column) {
        return leftEqual.getOrDefault(new Cell(rowId, column), allLeftEqual.getOrDefault(column, false));
    }
}
