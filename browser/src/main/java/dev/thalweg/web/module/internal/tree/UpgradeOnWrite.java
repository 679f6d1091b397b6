package dev.thalweg.web.module.internal.tree;

import dev.thalweg.container.Container;
import dev.thalweg.dds.tree.SharedTree;
import dev.thalweg.dds.tree.TreeSchema;
import org.jspecify.annotations.Nullable;

/** Upgrades the schema of a tree before a view with a newer one writes. */
final class UpgradeOnWrite {
    private final Container container;
    private final SharedTree tree;
    /* The last stored schema that needed no upgrade. An upgrade can be rolled back, so a flag would not do. */
    private @Nullable TreeSchema current;

    UpgradeOnWrite(Container container, SharedTree tree) {
        this.container = container;
        this.tree = tree;
    }

    /** Runs an edit, after an upgrade if one is due. If the edit throws, the upgrade is rolled back. */
    /* Compares by identity: a tree has one object for its schema until that changes. */
    void before(ViewSchema view, Runnable edit) {
        TreeSchema stored = tree.schema();
        if (stored != current) {
            TreeSchema next = view.tolerated(stored);
            if (next.missingFrom(stored) == null && stored.missingFrom(next) != null) {
                container.runTransaction(() -> {
                    tree.upgradeSchema(next);
                    edit.run();
                });
                return;
            }
            current = stored;
        }
        edit.run();
    }
}
