package dev.thalweg.shrink;

import com.google.javascript.rhino.IR;
import com.google.javascript.rhino.Node;
import com.google.javascript.rhino.Token;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Joins a Java constructor to the function that creates its object, if nothing else calls it: {@code a => { let v = new C;
 * init(v, a); return v }} gets the body of {@code init}. {@link Instances} can then pass the fields to {@code C}.
 */
final class Factories {
    private Factories() {}

    static void rewrite(Node program) {
        Map<String, Integer> occurrences = new HashMap<>();
        Map<String, Node> declarations = new HashMap<>();
        Trees.walk(program, node -> {
            if (node.isName()) {
                occurrences.merge(node.getString(), 1, Integer::sum);
                if (node.hasOneChild() && Trees.first(node).isArrowFunction()
                        && Trees.parent(Trees.parent(node)).isScript()) {
                    declarations.put(node.getString(), node);
                }
            }
        });
        for (Node declaration : declarations.values()) {
            Node factory = Trees.first(declaration);
            if (!isFactory(factory)) {
                continue;
            }
            List<Node> body = Trees.children(Trees.last(factory));
            String name = Trees.first(Trees.first(body.get(1))).getString();
            Node constructor = declarations.get(name);
            if (constructor != null && occurrences.getOrDefault(name, 0) == 2
                    && endsOnlyAtItsEnd(Trees.first(constructor), Trees.parameters(factory).getChildCount() + 1)) {
                factory.replaceWith(
                        joined(Trees.first(constructor).cloneTree(), Trees.first(Trees.first(body.get(0)))));
            }
        }
    }

    private static boolean isFactory(Node function) {
        List<Node> body = Trees.last(function).isBlock() ? Trees.children(Trees.last(function)) : List.of();
        if (body.size() != 3 || !body.get(0).isLet() || !body.get(0).hasOneChild() || !body.get(1).isExprResult()
                || !body.get(2).isReturn() || !body.get(2).hasOneChild()) {
            return false;
        }
        Node variable = Trees.first(body.get(0));
        Node call = Trees.first(body.get(1));
        List<Node> parameters = Trees.children(Trees.parameters(function));
        if (!variable.hasOneChild() || !Trees.first(variable).isNew() || !Trees.first(variable).hasOneChild()
                || !Trees.isName(Trees.first(body.get(2)), variable.getString()) || !call.isCall()
                || call.getChildCount() != parameters.size() + 2) {
            return false;
        }
        List<Node> parts = Trees.children(call);
        boolean passes = parts.get(0).isName() && Trees.isName(parts.get(1), variable.getString());
        for (int i = 0; i < parameters.size(); i++) {
            passes &= parameters.get(i).isName() && Trees.isName(parts.get(i + 2), parameters.get(i).getString());
        }
        return passes;
    }

    /* The object is returned afterwards, so its variable must still have it. */
    private static boolean endsOnlyAtItsEnd(Node constructor, int parameters) {
        if (Trees.parameters(constructor).getChildCount() != parameters || !Trees.last(constructor).isBlock()) {
            return false;
        }
        String self = Trees.first(Trees.parameters(constructor)).getString();
        boolean[] plain = {true};
        Trees.walk(Trees.last(constructor), node -> plain[0] &= !node.isReturn()
                && !(node.isAssign() && Trees.isName(Trees.first(node), self)));
        return plain[0];
    }

    private static Node joined(Node constructor, Node creation) {
        Node self = Trees.first(Trees.parameters(constructor)).detach();
        Node body = Trees.last(constructor);
        body.addChildToFront(IR.exprResult(IR.assign(self.cloneNode(), creation.cloneTree())).srcrefTree(self));
        body.addChildToFront(new Node(Token.LET, self.cloneNode()).srcrefTree(self));
        body.addChildToBack(IR.returnNode(self).srcrefTree(self));
        return constructor;
    }
}
