package dev.thalweg.container.internal;

import dev.thalweg.json.ProtocolException;
import dev.thalweg.protocol.SequencedMessage;
import dev.thalweg.storage.ProtocolState;
import dev.thalweg.storage.SummaryNode;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Writes the summary of a temporary {@link Replica} without what was deleted from the document. The replica cannot be
 * used for anything else afterwards.
 */
public interface ReplicaPast {
    /**
     * Forgets the edits up to a sequence number, which contain what they have deleted. This must be the first call.
     *
     * @param until no operation that is applied to the summary may refer to an earlier state
     * @return why no summary can be written, or null if one can
     */
    @Nullable
    String forgetEdits(int until);

    /** Returns the removed entries that maps retain. Messages that are {@linkplain #follow followed} update the result. */
    ErasableEntries erasableEntries();

    /**
     * Erases removed entries of this point or of an earlier one, and returns whether it still had some. This must precede
     * the calls that search for references, because the entries can contain handles.
     */
    boolean erase(ErasableEntries entries);

    /**
     * Returns the numbers of removed entries that structures retain, by the key of the part or else by the path.
     * Structures without any are left out.
     */
    Map<String, Integer> retainedEntries();

    /** Keeps the structures and attachments that a later message uses. Messages must be passed in order. */
    void keepWhatIsUsedBy(SequencedMessage message) throws ProtocolException;

    /** Returns the local ids of the attachments that nothing refers to, and that have one of some storage ids. */
    Set<String> unreferencedAttachments(Set<String> storageIds);

    /**
     * Reads a message up to the point of this replica. These must be passed in order, and before any later one.
     *
     * @param attached receives the local ids of the attachments that it adds
     * @param used     receives what can be the id of a structure or an attachment to which it refers
     */
    void recall(SequencedMessage message, Consumer<String> attached, Consumer<String> used) throws ProtocolException;

    /** Keeps an attachment although nothing refers to it. */
    void keep(String localId);

    /** Applies the next message, for {@link #lastUseOfDeleted}. No summary can be written afterwards. */
    void follow(SequencedMessage message) throws ProtocolException;

    /**
     * Returns the sequence number of the last followed operation that edits or repeats what had been deleted before the
     * first one; or 0 if there is none. An edit counts until the message in which its structure returns, and a
     * repetition counts unless its content has returned since.
     */
    int lastUseOfDeleted();

    /** Returns the ids of the structures and attachments that nothing refers to, and that are not kept. */
    Set<String> unreferenced();

    /** Returns the storage ids of the attachments among these, and the names of those that have been removed. */
    Set<String> unusedAttachments();

    /** Returns the quorum at the last applied message. */
    ProtocolState protocol();

    /**
     * Returns a summary without its protocol state. Its handles refer to the summary from which the replica was loaded.
     *
     * @param removed those of them that are {@link #unreferenced} are left out, and operations must not use them
     */
    SummaryNode.Tree write(Set<String> removed);
}
