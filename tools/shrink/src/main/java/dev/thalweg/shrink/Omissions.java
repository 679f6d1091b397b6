package dev.thalweg.shrink;

import org.teavm.model.AnnotationReader;
import org.teavm.model.ClassHolder;
import org.teavm.model.ClassHolderTransformer;
import org.teavm.model.ClassHolderTransformerContext;
import org.teavm.model.MethodHolder;
import org.teavm.model.ValueType;
import org.teavm.model.emit.ProgramEmitter;

/** Removes the bodies of the methods whose annotation {@code OmittedFrom} names the program that is compiled. */
public final class Omissions implements ClassHolderTransformer {
    /** Called by TeaVM. */
    public Omissions() {}

    @Override
    public void transformClass(ClassHolder type, ClassHolderTransformerContext context) {
        for (MethodHolder method : type.getMethods()) {
            AnnotationReader omitted = method.getAnnotations().get("dev.thalweg.web.module.internal.OmittedFrom");
            if (omitted != null && omitted.getValue("value").getJavaClass().isObject(context.getEntryPoint())) {
                ProgramEmitter body = ProgramEmitter.create(method, context.getHierarchy());
                if (method.getResultType().equals(ValueType.VOID)) {
                    body.exit();
                } else {
                    body.defaultValue(method.getResultType()).returnValue();
                }
            }
        }
    }
}
