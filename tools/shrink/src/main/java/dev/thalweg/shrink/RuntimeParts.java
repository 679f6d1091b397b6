package dev.thalweg.shrink;

import com.google.javascript.rhino.Node;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Replaces functions of TeaVM's runtime by the shorter ones of {@code runtime.js}, and removes support for debuggers
 * and for browsers that cannot run the program.
 */
final class RuntimeParts {
    private static final String TABLE = "$$instead";
    private static final String JAVA_LANG = "jl_";
    private static final String HASH_FIELD = "$hashCode";
    private static final String CHAR_AT = "String_charAt$this$index";
    private static final Set<String> DEBUGGED = Set.of("toString", "__teavm_class__");

    private RuntimeParts() {}

    static void rewrite(Node program) {
        Map<String, Node> instead = new HashMap<>();
        Set<String> read = new HashSet<>();
        Trees.walk(program, node -> {
            if (Trees.isName(node, TABLE)) {
                for (Node each : Trees.children(Trees.first(node))) {
                    instead.put(each.getString(), Trees.first(each).detach());
                }
                Trees.parent(node).detach();
            } else if (node.isGetProp()
                    && !(Trees.parent(node).isAssign() && node == Trees.first(Trees.parent(node)))) {
                read.add(node.getString());
            }
        });
        Trees.walk(program, node -> {
            if (node.isName() && Trees.parent(node).isLet()) {
                Node value = instead.remove(node.getString());
                value = value != null || !isJava(node) ? value : instead.remove(signature(node));
                if (value != null) {
                    renameHashField(node, value);
                    if (isJava(node) && signature(node).equals(CHAR_AT)) {
                        // The original statements throw the exception for an invalid index.
                        Trees.last(value).addChildrenToBack(Trees.last(Trees.first(node)).removeChildren());
                    }
                    node.removeChildren();
                    node.addChildToBack(value);
                } else if (node.getString().equals("$rt_newClassMetadata")) {
                    unread(node, read);
                } else if (node.getString().equals("$rt_arraycls")) {
                    simplifyArrays(node);
                }
            } else if ((Trees.parent(node).isScript() || Trees.parent(node).isBlock()) && forDebuggers(node)) {
                node.detach();
            }
        });
    }

    /*
     * All array classes share one constructor, whose call of Object's is slow and sets only a field that the prototype has.
     * All arrays have the method slice, for whose lack their clone has a loop.
     */
    private static void simplifyArrays(Node factory) {
        Trees.walk(factory, node -> {
            if (node.isFunction() && Trees.isName(Trees.first(node), "JavaArray")) {
                Trees.children(Trees.last(node)).stream().filter(statement -> Trees.count(statement, "$rt_objcls") > 0)
                        .forEach(Node::detach);
            } else if (node.isIf() && Trees.first(node).isIn()) {
                node.replaceWith(Trees.children(node).get(1).detach());
            }
        });
    }

    /* TeaVM appends a number to the name of that field, which differs between programs. */
    private static void renameHashField(Node original, Node replacement) {
        Trees.walk(original, field -> {
            if (field.isGetProp() && field.getString().startsWith(HASH_FIELD)) {
                Trees.walk(replacement, use -> {
                    if (use.isGetProp() && use.getString().equals(HASH_FIELD)) {
                        use.setString(field.getString());
                    }
                });
            }
        });
    }

    private static boolean isJava(Node name) {
        return name.getString().startsWith(JAVA_LANG) && name.hasOneChild() && Trees.first(name).isFunction();
    }

    /** Returns the name of a {@code java.lang} function without TeaVM's number, and its parameters. */
    static String signature(Node function) {
        StringBuilder signature = new StringBuilder(
                function.getString().substring(JAVA_LANG.length()).replaceFirst("\\d+$", ""));
        for (Node parameter : Trees.children(Trees.parameters(Trees.first(function)))) {
            signature.append(parameter.getString().replace("var$", "$"));
        }
        return signature.toString();
    }

    /*
     * Returns whether a statement supports browsers without Reflect, debuggers, or the conversion of Java objects to
     * JavaScript strings.
     */
    private static boolean forDebuggers(Node statement) {
        if (statement.isIf()) {
            return Trees.parent(statement).isScript() && Trees.count(statement, "JavaError") > 0;
        }
        Node assign = statement.getFirstChild();
        if (!statement.isExprResult() || assign == null || !assign.isAssign() || !Trees.first(assign).isGetProp()) {
            return false;
        }
        Node prototype = Trees.first(Trees.first(assign));
        return prototype.isGetProp() && prototype.getString().equals("prototype")
                && DEBUGGED.contains(Trees.first(assign).getString())
                && (Trees.isName(Trees.first(prototype), ClassTable.OBJECT)
                        || Trees.isName(Trees.first(prototype), "JavaArray"));
    }

    /* Removes unused members from the metadata of a class. */
    private static void unread(Node metadata, Set<String> read) {
        Trees.walk(metadata, node -> {
            if (node.isStringKey() && !read.contains(node.getString())) {
                node.detach();
            }
        });
    }
}
