package dev.thalweg.web.module;

import org.teavm.jso.JSExportClasses;

/** Lists the classes that both {@link Module} and {@link FullModule} export. */
@JSExportClasses({JsClient.class, JsInsecureTokens.class, JsContainer.class, JsAudience.class, JsChannel.class,
    JsLattice.class, JsMap.class, JsDirectory.class, JsSharedDirectory.class, JsCell.class, JsCounter.class,
    JsRegisters.class, JsQueue.class, JsAcquisition.class, JsTasks.class, JsPacts.class, JsClaims.class,
    JsPnCounter.class, JsGCounter.class, JsSet.class, JsGSet.class, JsTwoPhaseSet.class, JsOrSet.class, JsOrMap.class,
    JsCounterMap.class, JsRegisterMap.class, JsPresence.class, JsWorkspace.class, JsLatest.class,
    JsLatestMap.class, JsUndo.class, JsCodec.class, JsTypedMap.class, JsTypedCell.class, JsInMemory.class,
    JsDraft.class})
final class CommonExports {
    private CommonExports() {}
}
