package dev.thalweg.shrink;

import com.google.javascript.jscomp.NodeUtil;
import com.google.javascript.rhino.IR;
import com.google.javascript.rhino.Node;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Lets the function of a lambda take the captured values instead of their object: {@code (self, x) => { let v; v =
 * self.$a; … }} becomes {@code (v, x) => { … }}.
 */
final class Captures {
    private Captures() {}

    /** Returns the expressions that read a field of the first parameter, or null if that is used in another way too. */
    static @Nullable List<Node> reads(Node function, List<String> fields) {
        Node self = Trees.parameters(function).getFirstChild();
        if (self == null || !Trees.last(function).isBlock()) {
            return null;
        }
        List<Node> reads = Trees.find(Trees.last(function), node -> Trees.isName(node, self.getString())).stream()
                .map(Trees::parent).toList();
        return reads.stream().allMatch(read -> read.isGetProp() && fields.contains(read.getString())
                && !NodeUtil.isLValue(read)) ? reads : null;
    }

    /** @param function one for which {@link #reads} is not null */
    static void rewrite(Node function, List<String> fields) {
        List<Node> all = Objects.requireNonNull(reads(function, fields));
        Node self = Trees.first(Trees.parameters(function));
        for (String field : fields) {
            List<Node> reads = all.stream().filter(read -> read.getString().equals(field)).toList();
            Node parameter = reads.size() == 1 ? takeVariable(Trees.last(function), reads.getFirst()) : null;
            if (parameter == null) {
                parameter = IR.name("$$captured" + field).srcref(self);
                for (Node read : reads) {
                    read.replaceWith(parameter.cloneNode());
                }
            }
            parameter.insertBefore(self);
        }
        self.detach();
    }

    /* Removes the statement that gives a local variable its first value, and returns the name from its declaration. */
    private static @Nullable Node takeVariable(Node body, Node read) {
        Node assignment = Trees.parent(read);
        Node statement = Trees.parent(assignment);
        if (!assignment.isAssign() || !Trees.first(assignment).isName() || !statement.isExprResult()
                || statement.getParent() != body) {
            return null;
        }
        List<Node> uses = Trees.find(body, node -> Trees.isName(node, Trees.first(assignment).getString()));
        Node declared = uses.getFirst();
        if (!Trees.parent(declared).isLet() || declared.hasChildren() || uses.get(1) != Trees.first(assignment)) {
            return null;
        }
        statement.detach();
        Globals.remove(declared);
        return declared.cloneNode();
    }

    /** Returns the name of the function to which a function only passes its parameters, or null if it does more. */
    static @Nullable Node forwardee(Node function) {
        // TeaVM writes a cast as x = x.
        List<Node> statements = Trees.children(Trees.last(function)).stream()
                .filter(each -> !each.isExprResult() || !Trees.first(each).isAssign()
                        || !Trees.last(Trees.first(each)).isName()
                        || !Trees.first(Trees.first(each)).isEquivalentTo(Trees.last(Trees.first(each))))
                .toList();
        if (statements.size() != 1 || !(statements.getFirst().isExprResult() || statements.getFirst().isReturn())) {
            return null;
        }
        Node call = statements.getFirst().getFirstChild();
        if (call == null || !call.isCall() || !Trees.first(call).isName()) {
            return null;
        }
        List<String> arguments = Trees.children(call).stream().skip(1).map(Trees::text).toList();
        return arguments.equals(Trees.children(Trees.parameters(function)).stream().map(Trees::text).toList())
                ? Trees.first(call)
                : null;
    }
}
