package dev.thalweg.web.module;

import dev.thalweg.web.module.internal.local.JsPeers;
import org.teavm.jso.JSExportClasses;

/** Declares the exports of {@code local-peers.js}, the program behind {@code thalweg/peers}. */
@JSExportClasses({LocalModule.class, JsPeers.class})
final class PeersModule {
    private PeersModule() {}
}
