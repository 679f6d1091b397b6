package dev.thalweg.web.internal.compiler;

import java.util.Map;
import java.util.Set;
import org.teavm.model.AccessLevel;
import org.teavm.model.ClassHolder;
import org.teavm.model.ClassHolderTransformer;
import org.teavm.model.ClassHolderTransformerContext;
import org.teavm.model.FieldHolder;
import org.teavm.model.MethodHolder;
import org.teavm.model.ValueType;
import org.teavm.model.emit.ProgramEmitter;
import org.teavm.vm.spi.TeaVMHost;
import org.teavm.vm.spi.TeaVMPlugin;

/**
 * Makes TeaVM's views of maps and sets ask the collection behind them for a key. They inherit methods that compare it
 * with all entries. TeaVM loads this class as a service.
 */
public final class Lookups implements TeaVMPlugin, ClassHolderTransformer {
    private static final ValueType OBJECT = ValueType.object("java.lang.Object");

    /** Called by TeaVM. */
    public Lookups() {}

    @Override
    public void install(TeaVMHost host) {
        host.add(this);
    }

    @Override
    public void transformClass(ClassHolder type, ClassHolderTransformerContext context) {
        boolean unmodifiable = type.getName().startsWith("java.util.Collections$");
        for (FieldHolder field : type.getFields()) {
            // These views are anonymous classes, and the compiler has named their fields.
            if (unmodifiable && field.getName().equals("val$m")) {
                forward(type, "get", field, Map.class, "get", OBJECT, context);
                forward(type, "containsKey", field, Map.class, "containsKey", ValueType.BOOLEAN, context);
            } else if (unmodifiable && field.getName().equals("val$s")) {
                forward(type, "contains", field, Set.class, "contains", ValueType.BOOLEAN, context);
            } else if (type.getName().equals("java.util.AbstractMap$KeySet") && field.getName().equals("this$0")) {
                forward(type, "contains", field, Map.class, "containsKey", ValueType.BOOLEAN, context);
            }
        }
    }

    private static void forward(ClassHolder view, String name, FieldHolder field, Class<?> owner, String target,
            ValueType result, ClassHolderTransformerContext context) {
        MethodHolder method = new MethodHolder(name, OBJECT, result);
        method.setLevel(AccessLevel.PUBLIC);
        view.addMethod(method);
        ProgramEmitter body = ProgramEmitter.create(method, context.getHierarchy());
        body.var(0, ValueType.object(view.getName())).getField(field.getName(), field.getType()).cast(owner)
                .invokeVirtual(target, result, body.var(1, OBJECT)).returnValue();
    }
}
