package dev.thalweg.richtext.internal;

import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

/** Counts the clauses of a text in their order. */
public final class ClauseCounters {
    private static final int UNSET = -1;

    /* The counters of each list, followed by a bit for each level whose counter only a deeper clause has set. */
    private final Map<String, int[]> lists = new HashMap<>();
    private final Set<List<Object>> used = new HashSet<>();

    public CountedClause next(Clause clause) {
        return count(clause, counters(clause), used.add(place(clause)));
    }

    /** Returns what a clause would be if it came next. */
    public CountedClause peek(Clause clause) {
        return count(clause, counters(clause).clone(), !used.contains(place(clause)));
    }

    private int[] counters(Clause clause) {
        return lists.computeIfAbsent(clause.list(),
                absent -> IntStream.generate(() -> UNSET).limit(Clause.LEVELS + 1).toArray());
    }

    private static List<Object> place(Clause clause) {
        return List.of(clause.list(), clause.instance(), clause.level());
    }

    private static CountedClause count(Clause clause, int[] counters, boolean first) {
        int level = clause.level();
        counters[level] = counters[level] == UNSET || first && clause.format().restart() ? clause.format().start()
                : counters[level] + 1;
        counters[Clause.LEVELS] &= ~(1 << level);
        for (int other = 0; other < Clause.LEVELS; other++) {
            if (other < level && counters[other] == UNSET) {
                counters[other] = clause.format(other).start();
                counters[Clause.LEVELS] |= 1 << other;
            } else if (other > level && level < clause.format(other).restartAfter()) {
                counters[other] = UNSET;
            }
        }
        return new CountedClause(clause, Arrays.stream(counters, 0, level + 1).boxed().toList(),
                counters[Clause.LEVELS]);
    }
}
