package dev.thalweg.shrink;

import org.teavm.model.ClassHolder;
import org.teavm.model.ClassHolderTransformer;
import org.teavm.model.ClassHolderTransformerContext;
import org.teavm.model.ElementModifier;
import org.teavm.model.MethodDescriptor;
import org.teavm.model.MethodHolder;
import org.teavm.model.emit.ProgramEmitter;

/**
 * Replaces the {@code toString} that javac gives a record. TeaVM includes it for each record that a program creates, with the
 * names of all components, although no page shows it. A record that is a part of a message needs a method of its own.
 */
public final class RecordTexts implements ClassHolderTransformer {
    /** Called by TeaVM. */
    public RecordTexts() {}

    @Override
    public void transformClass(ClassHolder type, ClassHolderTransformerContext context) {
        MethodHolder method = type.getMethod(new MethodDescriptor("toString", String.class));
        // Only the generated method is final.
        if (method != null && "java.lang.Record".equals(type.getParent())
                && method.getModifiers().contains(ElementModifier.FINAL)) {
            ProgramEmitter.create(method, context.getHierarchy()).constant("[record]").returnValue();
        }
    }
}
