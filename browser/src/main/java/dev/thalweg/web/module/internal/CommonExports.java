package dev.thalweg.web.module.internal;

import dev.thalweg.web.module.AppModule;
import dev.thalweg.web.module.Module;
import dev.thalweg.web.module.internal.dds.JsAcquisition;
import dev.thalweg.web.module.internal.dds.JsCell;
import dev.thalweg.web.module.internal.dds.JsChannel;
import dev.thalweg.web.module.internal.dds.JsClaims;
import dev.thalweg.web.module.internal.dds.JsCodec;
import dev.thalweg.web.module.internal.dds.JsCounter;
import dev.thalweg.web.module.internal.dds.JsCounterMap;
import dev.thalweg.web.module.internal.dds.JsDirectory;
import dev.thalweg.web.module.internal.dds.JsGCounter;
import dev.thalweg.web.module.internal.dds.JsGSet;
import dev.thalweg.web.module.internal.dds.JsIntervals;
import dev.thalweg.web.module.internal.dds.JsLattice;
import dev.thalweg.web.module.internal.dds.JsMap;
import dev.thalweg.web.module.internal.dds.JsOrMap;
import dev.thalweg.web.module.internal.dds.JsOrSet;
import dev.thalweg.web.module.internal.dds.JsPacts;
import dev.thalweg.web.module.internal.dds.JsPnCounter;
import dev.thalweg.web.module.internal.dds.JsQueue;
import dev.thalweg.web.module.internal.dds.JsRegisterMap;
import dev.thalweg.web.module.internal.dds.JsRegisters;
import dev.thalweg.web.module.internal.dds.JsSet;
import dev.thalweg.web.module.internal.dds.JsSharedDirectory;
import dev.thalweg.web.module.internal.dds.JsSharedString;
import dev.thalweg.web.module.internal.dds.JsTasks;
import dev.thalweg.web.module.internal.dds.JsTwoPhaseSet;
import dev.thalweg.web.module.internal.dds.JsTypedCell;
import dev.thalweg.web.module.internal.dds.JsTypedMap;
import dev.thalweg.web.module.internal.dds.JsUndo;
import dev.thalweg.web.module.internal.tree.JsSchemaFactory;
import dev.thalweg.web.module.internal.tree.JsSharedTree;
import dev.thalweg.web.module.internal.tree.JsTree;
import dev.thalweg.web.module.internal.tree.JsTreeConfiguration;
import dev.thalweg.web.module.internal.tree.JsTreeStatus;
import dev.thalweg.web.module.internal.tree.JsTreeView;
import org.teavm.jso.JSExportClasses;

/** Lists the classes that both {@link Module} and {@code FullModule} export. */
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

    /** Lists what {@link AppModule} and {@code FullModule} add. */
    @JSExportClasses({JsSharedString.class, JsIntervals.class, JsCollaborativeText.class, JsTextUndo.class,
        JsSharedTree.class, JsTreeView.class, JsTreeConfiguration.class, JsSchemaFactory.class, JsTree.class,
        JsTreeStatus.class})
    public interface StringsAndTrees {}
}
