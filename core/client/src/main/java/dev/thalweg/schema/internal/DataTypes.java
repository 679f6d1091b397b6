package dev.thalweg.schema.internal;

import dev.thalweg.dds.ChannelType;
import dev.thalweg.dds.cell.SharedCell;
import dev.thalweg.dds.claims.SharedClaims;
import dev.thalweg.dds.counter.SharedCounter;
import dev.thalweg.dds.directory.SharedDirectory;
import dev.thalweg.dds.gcounter.SharedGCounter;
import dev.thalweg.dds.gset.SharedGSet;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.dds.matrix.SharedMatrix;
import dev.thalweg.dds.ormap.SharedOrMap;
import dev.thalweg.dds.orset.SharedOrSet;
import dev.thalweg.dds.pact.PactMap;
import dev.thalweg.dds.pncounter.SharedPnCounter;
import dev.thalweg.dds.queue.ConsensusQueue;
import dev.thalweg.dds.register.ConsensusRegisterCollection;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.dds.tasks.TaskManager;
import dev.thalweg.dds.tree.SharedTree;
import dev.thalweg.dds.twophaseset.SharedTwoPhaseSet;
import java.util.List;

/** The data structures of service documents. */
public final class DataTypes {
    private DataTypes() {}

    /** Returns all of them; a program for browsers names only those that it uses, because each adds to its size. */
    public static List<ChannelType<?>> all() {
        return List.of(SharedMap.TYPE, SharedDirectory.TYPE, SharedCell.TYPE, SharedCounter.TYPE,
                ConsensusRegisterCollection.TYPE, ConsensusQueue.TYPE, TaskManager.TYPE, PactMap.TYPE,
                SharedClaims.TYPE,
                SharedPnCounter.TYPE, SharedGCounter.TYPE, SharedGSet.TYPE, SharedTwoPhaseSet.TYPE, SharedOrSet.TYPE,
                SharedOrMap.TALLY, SharedOrMap.REGISTER, SharedString.TYPE, SharedMatrix.TYPE, SharedTree.TYPE);
    }
}
