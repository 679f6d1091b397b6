package dev.thalweg.web.module.internal.tree;

import org.teavm.jso.JSClass;
import org.teavm.jso.JSExport;
import org.teavm.jso.JSProperty;

/** The JavaScript class {@code TreeStatus}: the results of {@code Tree.status} under Fluid's names. */
@JSClass(name = "TreeStatus")
public final class JsTreeStatus {
    private JsTreeStatus() {}

    @JSExport
    @JSProperty("New")
    public static String getNew() {
        return "new";
    }

    @JSExport
    @JSProperty("InDocument")
    public static String getInDocument() {
        return "inDocument";
    }

    @JSExport
    @JSProperty("Removed")
    public static String getRemoved() {
        return "removed";
    }

    @JSExport
    @JSProperty("Deleted")
    public static String getDeleted() {
        return "deleted";
    }
}
