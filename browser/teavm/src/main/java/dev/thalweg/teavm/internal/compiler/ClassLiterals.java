package dev.thalweg.teavm.internal.compiler;

import dev.thalweg.jvm.RecordCodecs;
import dev.thalweg.jvm.tree.TreeTypes;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.teavm.model.ClassHolder;
import org.teavm.model.ClassHolderTransformer;
import org.teavm.model.ClassHolderTransformerContext;
import org.teavm.model.Instruction;
import org.teavm.model.MethodHolder;
import org.teavm.model.MethodReference;
import org.teavm.model.ValueType;
import org.teavm.model.instructions.ClassConstantInstruction;
import org.teavm.model.instructions.InvokeInstruction;

/**
 * Makes the classes that a page names known to {@code TreeTypes} and {@code RecordCodecs}. Before each literal of a class that
 * can be stored, it inserts a call of the code that {@link ShapeWriter} generates.
 */
final class ClassLiterals implements ClassHolderTransformer {
    private static final Set<String> DERIVING = Set.of(TreeTypes.class.getName(), RecordCodecs.class.getName());

    private final ClassLoader loader;
    private final ShapeWriter shapes = new ShapeWriter();

    ClassLiterals(ClassLoader loader) {
        this.loader = loader;
    }

    @Override
    public void transformClass(ClassHolder type, ClassHolderTransformerContext context) {
        // An application may pass a class on to a method that derives its type.
        boolean application = Code.isApplication(type);
        if (!application && (!type.getName().startsWith("dev.thalweg.") || DERIVING.contains(type.getName()))) {
            return;
        }
        for (MethodHolder method : type.getMethods()) {
            List<Instruction> all = Code.instructions(method);
            if (application || all.stream().anyMatch(ClassLiterals::derives)) {
                for (Instruction instruction : all) {
                    if (instruction instanceof ClassConstantInstruction literal) {
                        describe(literal, context);
                    }
                }
            }
        }
    }

    private void describe(ClassConstantInstruction literal, ClassHolderTransformerContext context) {
        Class<?> values = load(literal.getConstant());
        MethodReference enter = values == null ? null : shapes.write(values, context);
        if (enter != null) {
            literal.insertPrevious(Code.call(enter, literal));
        }
    }

    private static boolean derives(Instruction instruction) {
        return instruction instanceof InvokeInstruction call && DERIVING.contains(call.getMethod().getClassName());
    }

    /* A class that only TeaVM has cannot be stored. */
    private @Nullable Class<?> load(ValueType type) {
        try {
            return type instanceof ValueType.Object named ? Class.forName(named.getClassName(), false, loader) : null;
        } catch (ClassNotFoundException | LinkageError e) {
            return null;
        }
    }
}
