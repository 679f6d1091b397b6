package dev.thalweg.richtext.word.internal.ooxml;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * How the stored pixels of a picture are shown: first mirrored, and then turned. Browsers take that from the Exif data of a
 * photo, and word processors from the frame around it.
 *
 * @param quarters of a clockwise turn, from 0 to 3
 */
public record Orientation(boolean mirrored, int quarters) {
    public static final Orientation NONE = new Orientation(false, 0);
    /* DrawingML counts 60,000 for a degree. */
    private static final int QUARTER = 90 * 60_000;
    private static final int EXIF_TAG = 0x112;
    private static final List<Orientation> EXIF_VALUES = List.of(NONE, new Orientation(true, 0),
            new Orientation(false, 2),
            new Orientation(true, 2), new Orientation(true, 3), new Orientation(false, 1), new Orientation(true, 1),
            new Orientation(false, 3));

    /** Reads the TIFF structure of Exif data. Damaged data has no orientation. */
    static Orientation ofExif(ByteBuffer tiff) {
        try {
            tiff.order(tiff.get(0) == 'I' ? ByteOrder.LITTLE_ENDIAN : ByteOrder.BIG_ENDIAN);
            int directory = tiff.getInt(4);
            for (int i = 0, at = directory + 2; i < tiff.getChar(directory); i++, at += 12) {
                if (tiff.getChar(at) == EXIF_TAG) {
                    return EXIF_VALUES.get(tiff.getChar(at + 8) - 1);
                }
            }
            return NONE;
        } catch (IndexOutOfBoundsException damaged) {
            return NONE;
        }
    }

    /** Reads the element {@code xfrm}. Returns null for an angle that is no multiple of 90 degrees. */
    public static @Nullable Orientation ofFrame(Element transform) {
        int angle = transform.integer("rot", 0);
        boolean vertical = transform.get("flipV").matches("1|true");
        return angle % QUARTER != 0 ? null : new Orientation(transform.get("flipH").matches("1|true") != vertical,
                Math.floorMod(angle / QUARTER + (vertical ? 2 : 0), 4));
    }

    /** Returns whether the width and the height change places. */
    public boolean swaps() {
        return quarters % 2 == 1;
    }

    /** Returns the attributes of {@code xfrm}, each after a space. */
    public String toXml() {
        return (quarters == 0 ? "" : " rot=\"" + quarters * QUARTER + "\"") + (mirrored ? " flipH=\"1\"" : "");
    }
}
