package dev.thalweg.shrink;

import com.google.javascript.rhino.IR;
import com.google.javascript.rhino.Node;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Gives the generated {@code equals} and {@code hashCode} of records with similar components the same text: they no
 * longer name their class, and take the fields in the order of their short names.
 */
/*
 * Each record keeps its own functions, because one loop over the fields compares keys half as fast. Only the generated
 * method compares classes with getClass; Error Prone forbids that in sources.
 */
final class RecordMethods {
    private static final Comparator<Node> BY_FIELD = Comparator
            .comparing(term -> Trees.find(term, Node::isGetProp).getFirst().getString());

    private RecordMethods() {}

    /** Runs after {@link MemberNames}. */
    static void rewrite(Node program, ClassTable classes) {
        Map<String, Node> functions = new HashMap<>();
        new Globals(program).arrows().forEach(name -> functions.put(name.getString(), Trees.first(name)));
        classes.rows().forEach((type, row) -> {
            Node equals = functions.get(type + "_equals");
            Node hashCode = functions.get(type + "_hashCode");
            int fields = classes.fields(type).size();
            if ("jl_Record".equals(row.parentName()) && equals != null && rewriteEquals(equals, fields)
                    && hashCode != null && Trees.parameters(hashCode).hasOneChild()) {
                sortTerms(hashCode, fields);
            }
        });
    }

    /* Returns whether the method is the generated one. */
    private static boolean rewriteEquals(Node function, int fields) {
        Node body = Trees.last(function);
        List<Node> comparisons = reads(function).stream().map(Trees::parent).sorted(BY_FIELD).toList();
        if (Trees.parameters(function).getChildCount() != 2 || Trees.count(body, "jl_Object_getClass") != 1
                || comparisons.size() != fields || !comparisons.stream().allMatch(RecordMethods::comparesAField)) {
            return false;
        }
        Node self = Trees.first(Trees.parameters(function));
        Node other = Trees.last(Trees.parameters(function));
        Node equal = IR.and(IR.shne(other.cloneNode(), IR.nullNode()),
                IR.sheq(IR.getprop(self.cloneNode(), "constructor"), IR.getprop(other.cloneNode(), "constructor")));
        for (Node each : comparisons) {
            // A long is a BigInt, which the operator compares by value too.
            equal = IR.and(equal, Trees.calls(each, "ju_Objects_equals") ? each.cloneTree()
                    : IR.eq(Objects.requireNonNull(Trees.last(each).getPrevious()).cloneTree(),
                            Trees.last(each).cloneTree()));
        }
        body.replaceWith(IR.hook(IR.or(IR.sheq(self.cloneNode(), other.cloneNode()), equal), IR.number(1), IR.number(0))
                .srcrefTreeIfMissing(body));
        return true;
    }

    private static boolean comparesAField(Node node) {
        boolean operator = switch (node.getToken()) {
            case EQ, NE, SHEQ, SHNE -> true;
            default -> Trees.calls(node, "ju_Objects_equals") || Trees.calls(node, "Long_eq")
                    || Trees.calls(node, "Long_ne");
        };
        Node other = Trees.last(node);
        Node own = other.getPrevious();
        return operator && own != null && own.isGetProp() && other.isGetProp()
                && own.getString().equals(other.getString()) && Trees.isName(Trees.first(other), "$o");
    }

    /* The hash stays a function of the compared fields, whatever their order. */
    private static void sortTerms(Node function, int fields) {
        List<Node> terms = reads(function).stream()
                .map(read -> Trees.parent(read).isCall() && Trees.parent(read).hasTwoChildren() ? Trees.parent(read)
                        : read)
                .toList();
        if (terms.size() == fields && terms.stream().allMatch(term -> Trees.parent(term).isAdd())) {
            List<Node> sorted = terms.stream().sorted(BY_FIELD).map(Node::cloneTree).toList();
            for (int i = 0; i < fields; i++) {
                terms.get(i).replaceWith(sorted.get(i));
            }
        }
    }

    private static List<Node> reads(Node function) {
        return Trees.find(function, node -> node.isGetProp() && Trees.isName(Trees.first(node), "$this"));
    }
}
