package dev.thalweg.shrink;

import com.google.javascript.rhino.Node;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Numbers the string constants anew: the frequent ones first, and the others in the order of their uses. */
/* This runs after Declarations, so that neighbouring uses begin with the same digits. */
final class StringPool {
    private static final int FREQUENT = 5;

    private StringPool() {}

    static void rewrite(Node program) {
        List<Node> pools = new ArrayList<>();
        Map<Integer, List<Node>> uses = new LinkedHashMap<>();
        Trees.walk(program, node -> {
            if (Trees.calls(node, "$rt_stringPool")) {
                pools.add(Trees.last(node));
            } else if (node.isNumber()
                    && (Trees.calls(Trees.parent(node), "$rt_s") || Trees.calls(Trees.parent(node), "$$index"))) {
                uses.computeIfAbsent((int) node.getDouble(), absent -> new ArrayList<>()).add(node);
            }
        });
        if (pools.size() != 1) {
            return;
        }
        Node pool = pools.get(0);
        List<Node> strings = Trees.detached(pool);
        List<Map.Entry<Integer, List<Node>>> ordered = new ArrayList<>(uses.entrySet());
        ordered.sort(Comparator.comparing(entry -> entry.getValue().size() < FREQUENT));
        for (int i = 0; i < ordered.size(); i++) {
            pool.addChildToBack(strings.get(ordered.get(i).getKey()));
            for (Node number : ordered.get(i).getValue()) {
                number.setDouble(i);
            }
        }
    }
}
