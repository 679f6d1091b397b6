package dev.thalweg.teavm.internal.compiler;

import org.teavm.extension.spi.substitution.SubstitutionPolicy;
import org.teavm.extension.spi.substitution.SubstitutionSink;

/** Names the classes that a page replaces. TeaVM loads this class as a service. */
public final class Substitutes implements SubstitutionPolicy {
    /** Called by TeaVM. */
    public Substitutes() {}

    @Override
    public void contribute(SubstitutionSink sink) {
        sink.substitutePackage("java", "dev.thalweg.teavm.internal.jdk");
        sink.substitutePackage("dev.thalweg.jvm", "dev.thalweg.teavm.internal.jvm");
    }
}
