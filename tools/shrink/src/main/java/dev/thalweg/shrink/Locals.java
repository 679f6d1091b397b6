package dev.thalweg.shrink;

import com.google.javascript.rhino.IR;
import com.google.javascript.rhino.Node;
import java.util.HashSet;
import java.util.Set;

/**
 * Declares the local variables of a function as additional parameters: {@code (a, b) => { let c; var d = …; }} becomes
 * {@code (a, b, c, d) => { d = …; }}.
 */
/*
 * This is safe because Java variables are assigned before they are read, whatever a caller passes. Nested functions are
 * not changed, because they are handwritten JavaScript. This pass is the last one, since the Closure Compiler removes
 * parameters that no caller passes.
 */
final class Locals {
    private final Node parameters;
    private final Set<String> names = new HashSet<>();

    private Locals(Node parameters) {
        this.parameters = parameters;
        Trees.children(parameters).forEach(name -> names.add(name.getString()));
    }

    static void rewrite(Node program) {
        rewrite(program, Temporaries.assigned(program));
    }

    private static void rewrite(Node node, Set<String> assigned) {
        for (Node child : Trees.children(node)) {
            if (!child.isFunction()) {
                rewrite(child, assigned);
            } else if (child.isArrowFunction() && Trees.last(child).isBlock()
                    && Trees.children(Trees.parameters(child)).stream().allMatch(Node::isName)) {
                int passed = Trees.parameters(child).getChildCount();
                new Locals(Trees.parameters(child)).function(Trees.last(child));
                Temporaries.rewrite(child, passed, assigned);
            }
        }
    }

    private void function(Node body) {
        for (Node statement : Trees.children(body)) {
            if (statement.isLet()) {
                declaration(statement);
            }
        }
        variables(body);
    }

    /* Returns the variables with function scope, wherever they are declared. */
    private void variables(Node node) {
        for (Node child : Trees.children(node)) {
            if (child.isVar()) {
                declaration(child);
            } else if (!child.isFunction()) {
                variables(child);
            }
        }
    }

    private void declaration(Node declaration) {
        Node values = null;
        for (Node name : Trees.children(declaration)) {
            if (!name.isName()) {
                return;
            }
        }
        Node parent = Trees.parent(declaration);
        if (!parent.isBlock() && !parent.isVanillaFor()) {
            return;
        }
        for (Node name : Trees.detached(declaration)) {
            if (names.add(name.getString())) {
                parameters.addChildToBack(IR.name(name.getString()));
            }
            if (name.hasChildren()) {
                Node set = IR.assign(IR.name(name.getString()), Trees.first(name).detach());
                values = values == null ? set : IR.comma(values, set);
            }
        }
        if (parent.isVanillaFor()) {
            declaration.replaceWith(values == null ? IR.empty() : values);
        } else if (values == null) {
            declaration.detach();
        } else {
            declaration.replaceWith(IR.exprResult(values));
        }
    }
}
