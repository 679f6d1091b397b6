package dev.thalweg.web.internal.compiler;

import org.teavm.extension.spi.substitution.SubstitutionPolicy;
import org.teavm.extension.spi.substitution.SubstitutionSink;

/**
 * Replaces classes of {@code core} that browsers implement natively, and some of {@code java.util}, by smaller or
 * faster ones of {@code dev.thalweg.web.internal.natives}. TeaVM loads this class as a service.
 */
public final class Natives implements SubstitutionPolicy {
    /** Called by TeaVM. */
    public Natives() {}

    @Override
    public void contribute(SubstitutionSink sink) {
        sink.substitutePackage("dev.thalweg.bytes", "dev.thalweg.web.internal.natives.bytes");
        sink.substitutePackage("dev.thalweg.json", "dev.thalweg.web.internal.natives.json");
        sink.substitutePackage("java.util", "dev.thalweg.web.internal.natives.util");
    }
}
