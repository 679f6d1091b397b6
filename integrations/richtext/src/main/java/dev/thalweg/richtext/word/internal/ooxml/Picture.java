package dev.thalweg.richtext.word.internal.ooxml;

import dev.thalweg.richtext.internal.ImageFormats;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.zip.CRC32;
import org.jspecify.annotations.Nullable;

/**
 * The format and the size in pixels of a picture that both browsers and word processors show. Only its header is read,
 * and without ImageIO, which small runtimes lack.
 *
 * @param width as it is stored, before the orientation applies
 */
public record Picture(String format, int width, int height, Orientation orientation) {
    /** English Metric Units, in which drawings are measured. */
    public static final int UNITS_PER_PIXEL = 9_525;
    /* The letters "Exif". */
    private static final int EXIF = 0x45786966;
    /* The first three letters of the chunks with which a WebP file can begin. */
    private static final int VP8 = 0x565038;

    /** What a review keeps of the bytes of a picture, in order to compare them. */
    public record Fingerprint(Picture picture, long checksum) {
        /** Returns null for any other format. */
        public static @Nullable Fingerprint of(byte[] bytes) {
            Picture picture = Picture.of(bytes);
            CRC32 checksum = new CRC32();
            checksum.update(bytes);
            return picture == null ? null : new Fingerprint(picture, checksum.getValue());
        }

        /** Word processors can convert WebP when they save a file. Only its number of pixels can be compared then. */
        public boolean isSavedAs(Fingerprint saved) {
            return equals(saved) || (picture.format.equals("webp") && !saved.picture.format.equals("webp")
                    && picture.width == saved.picture.width && picture.height == saved.picture.height);
        }
    }

    public Picture(String format, int width, int height) {
        this(format, width, height, Orientation.NONE);
    }

    /** Returns null for any other format. */
    public static @Nullable Picture of(byte[] bytes) {
        ByteBuffer big = ByteBuffer.wrap(bytes);
        ByteBuffer little = ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
        try {
            return switch (ImageFormats.of(bytes)) {
                case "png" -> new Picture("png", big.getInt(16), big.getInt(20));
                case "gif" -> new Picture("gif", little.getChar(6), little.getChar(8));
                case "webp" -> big.getInt(12) >>> 8 == VP8 ? webp(little) : null;
                case "jpeg" -> jpeg(big);
                default -> null;
            };
        } catch (IndexOutOfBoundsException truncated) {
            return null;
        }
    }

    private static Picture webp(ByteBuffer bytes) {
        return switch (bytes.get(15)) {
            case 'X' -> new Picture("webp", (bytes.getInt(23) >>> 8) + 1, (bytes.getInt(26) >>> 8) + 1);
            case 'L' -> new Picture("webp", (bytes.getInt(21) & 0x3FFF) + 1, ((bytes.getInt(21) >> 14) & 0x3FFF) + 1);
            default -> new Picture("webp", bytes.getChar(26) & 0x3FFF, bytes.getChar(28) & 0x3FFF);
        };
    }

    private static Picture jpeg(ByteBuffer bytes) {
        int at = 2;
        Orientation orientation = Orientation.NONE;
        // The segments C0 to C2 begin a frame. FF is padding.
        while (bytes.getChar(at) < 0xFFC0 || bytes.getChar(at) > 0xFFC2) {
            if (bytes.getChar(at) == 0xFFE1 && bytes.getInt(at + 4) == EXIF) {
                orientation = Orientation.ofExif(bytes.slice(at + 10, Math.max(0, bytes.getChar(at + 2) - 8)));
            }
            at += bytes.get(at) != -1 || bytes.get(at + 1) == -1 ? 1 : 2 + bytes.getChar(at + 2);
        }
        return new Picture("jpeg", bytes.getChar(at + 7), bytes.getChar(at + 5), orientation);
    }
}
