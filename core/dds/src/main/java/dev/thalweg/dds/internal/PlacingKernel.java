package dev.thalweg.dds.internal;

import dev.thalweg.dds.EditPlace;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The kernel of a DDS whose encoded operations do not say what they edit. All others use {@link EncodedPlaces}. */
public interface PlacingKernel {
    /** Returns the places of a pending operation in the present view, or those that the JSON of another one tells. */
    List<EditPlace> places(ChannelOperation operation);

    /** Returns a task that makes the edits of some places again on the same nodes, or null if that is impossible now. */
    @Nullable
    Runnable again(List<EditPlace> places);
}
