package dev.thalweg.web.module;

import org.teavm.jso.JSExportClasses;

/** Lists the classes that both {@link Module} and {@link FullModule} export. */
@JSExportClasses({CommonExports.Client.class, JsLattice.class, JsDirectory.class, JsSharedDirectory.class, JsCell.class,
    JsCounter.class, JsRegisters.class, JsQueue.class, JsAcquisition.class, JsTasks.class, JsPacts.class,
    JsClaims.class, JsPnCounter.class, JsGCounter.class, JsSet.class, JsGSet.class, JsTwoPhaseSet.class, JsOrSet.class,
    JsOrMap.class, JsCounterMap.class, JsRegisterMap.class, JsTypedCell.class})
public final class CommonExports {
    private CommonExports() {}

    /** Lists those that {@link AppModule} also exports: the client with maps. */
    @JSExportClasses({JsClient.class, JsInsecureTokens.class, JsContainer.class, JsAudience.class, JsChannel.class,
        JsMap.class, JsPresence.class, JsWorkspace.class, JsLatest.class, JsLatestMap.class, JsUndo.class,
        JsCodec.class, JsTypedMap.class, JsInMemory.class, JsDraft.class})
    public interface Client {}

    /** Lists what {@link AppModule} and {@link FullModule} add. */
    @JSExportClasses({JsSharedString.class, JsIntervals.class, JsCollaborativeText.class, JsTextUndo.class,
        JsSharedTree.class, JsTreeView.class, JsTreeConfiguration.class, JsSchemaFactory.class, JsTree.class,
        JsTreeStatus.class})
    public interface StringsAndTrees {}
}
