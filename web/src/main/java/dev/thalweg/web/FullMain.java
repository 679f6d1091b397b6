package dev.thalweg.web;

import dev.thalweg.web.sheet.Panels;
import org.teavm.jso.JSExport;
import org.teavm.jso.JSObject;

/**
 * The program of {@link Main} with the panels of trees and matrices. It is a program of its own, so that only the
 * visitors of these panels download them.
 */
public final class FullMain {
    private FullMain() {}

    /** Does nothing: demos start when they are mounted. */
    public static void main(String[] arguments) {}

    /** See {@link Main#mount}. */
    @JSExport
    public static int mount(JSObject host, String options, Main.EventListener emit) {
        Panels.addLarge();
        return Main.mount(host, options, emit);
    }

    /** See {@link Main#unmount}. */
    @JSExport
    public static void unmount(int id) {
        Main.unmount(id);
    }
}
