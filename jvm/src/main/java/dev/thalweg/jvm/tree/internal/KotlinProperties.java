package dev.thalweg.jvm.tree.internal;

import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Finds the properties in the primary constructor of a Kotlin data class, without any library of Kotlin. */
/*
 * Such a class has a method componentN for each of them, and their fields come first. Kotlin marks the field of a
 * nullable property with an annotation that reflection does not see, and reflection does not promise the order of fields
 * either. So both are read from the class file (chapter 4 of the JVM specification).
 */
final class KotlinProperties {
    private static final String NULLABLE = "Lorg/jetbrains/annotations/Nullable;";
    private static final int SYNTHETIC = 0x1000;

    private KotlinProperties() {}

    /** A field of the class. */
    record Property(String name, boolean nullable) {}

    static boolean isDataClass(Class<?> type) {
        return Stream.of(type.getDeclaredAnnotations())
                .anyMatch(annotation -> annotation.annotationType().getName().equals("kotlin.Metadata"))
                && Stream.of(type.getDeclaredMethods()).anyMatch(method -> method.getName().startsWith("copy"))
                && !accessors(type).isEmpty();
    }

    /** Returns the methods {@code component1}, {@code component2} and so on. */
    static List<Method> accessors(Class<?> type) {
        List<Method> accessors = new ArrayList<>();
        try {
            while (true) {
                accessors.add(type.getDeclaredMethod("component" + (accessors.size() + 1)));
            }
        } catch (NoSuchMethodException last) {
            // The accessor of a value class has a suffix. Leaving it out would store only the properties before it.
            String next = "component" + (accessors.size() + 1);
            if (Stream.of(type.getDeclaredMethods()).anyMatch(method -> method.getName().startsWith(next))) {
                throw new IllegalArgumentException("property " + (accessors.size() + 1) + " of " + type.getName()
                        + " cannot be stored, because it is internal or has the type of a value class", last);
            }
            return accessors;
        }
    }

    /** Returns the fields of instances, in the order of their declaration. */
    static List<Property> read(Class<?> type) {
        try (InputStream file = type.getResourceAsStream("/" + type.getName().replace('.', '/') + ".class")) {
            if (file == null) {
                throw new IOException("there is no such resource");
            }
            return read(new DataInputStream(new BufferedInputStream(file)));
        } catch (IOException e) {
            throw new IllegalArgumentException("the class file of " + type.getName()
                    + ", which tells its nullable properties, cannot be read: " + e.getMessage(), e);
        }
    }

    private static List<Property> read(DataInputStream in) throws IOException {
        in.skipNBytes(8); // the magic number and the version
        String[] texts = constants(in);
        in.skipNBytes(6); // the flags, the class and its superclass
        in.skipNBytes(2L * in.readUnsignedShort()); // the interfaces
        List<Property> properties = new ArrayList<>();
        for (int fields = in.readUnsignedShort(); fields > 0; fields--) {
            int flags = in.readUnsignedShort();
            String name = texts[in.readUnsignedShort()];
            in.skipNBytes(2); // the type
            boolean nullable = false;
            for (int attributes = in.readUnsignedShort(); attributes > 0; attributes--) {
                String attribute = texts[in.readUnsignedShort()];
                int length = in.readInt();
                if (attribute.equals("RuntimeInvisibleAnnotations")) {
                    for (int annotations = in.readUnsignedShort(); annotations > 0; annotations--) {
                        nullable |= texts[annotation(in)].equals(NULLABLE);
                    }
                } else {
                    in.skipNBytes(length);
                }
            }
            if ((flags & (Modifier.STATIC | SYNTHETIC)) == 0) {
                properties.add(new Property(name, nullable));
            }
        }
        return properties;
    }

    /* Returns the texts of the constant pool, at their indexes. */
    private static String[] constants(DataInputStream in) throws IOException {
        String[] texts = new String[in.readUnsignedShort()];
        for (int i = 1; i < texts.length; i++) {
            int tag = in.readUnsignedByte();
            switch (tag) {
                case 1 -> texts[i] = in.readUTF();
                case 7, 8, 16, 19, 20 -> in.skipNBytes(2);
                case 15 -> in.skipNBytes(3);
                case 3, 4, 9, 10, 11, 12, 17, 18 -> in.skipNBytes(4);
                case 5, 6 -> {
                    in.skipNBytes(8);
                    i++; // A long or a double takes two indexes.
                }
                default -> throw new IOException("it has a constant of the unknown kind " + tag);
            }
        }
        return texts;
    }

    /* Reads an annotation, and returns the index of its type. */
    private static int annotation(DataInputStream in) throws IOException {
        int type = in.readUnsignedShort();
        for (int members = in.readUnsignedShort(); members > 0; members--) {
            in.skipNBytes(2);
            skipValue(in);
        }
        return type;
    }

    private static void skipValue(DataInputStream in) throws IOException {
        switch (in.readUnsignedByte()) {
            case '@' -> annotation(in);
            case '[' -> {
                for (int values = in.readUnsignedShort(); values > 0; values--) {
                    skipValue(in);
                }
            }
            case 'e' -> in.skipNBytes(4);
            default -> in.skipNBytes(2);
        }
    }
}
