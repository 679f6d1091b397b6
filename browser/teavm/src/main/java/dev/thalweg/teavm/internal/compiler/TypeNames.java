package dev.thalweg.teavm.internal.compiler;

import dev.thalweg.dds.ChannelType;
import dev.thalweg.schema.internal.DataTypes;
import dev.thalweg.teavm.internal.page.NamedTypes;
import java.lang.reflect.Modifier;
import java.util.Comparator;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.teavm.dependency.AbstractDependencyListener;
import org.teavm.dependency.DependencyAgent;
import org.teavm.dependency.MethodDependency;
import org.teavm.model.FieldReference;
import org.teavm.model.MethodReference;
import org.teavm.model.ProgramReader;
import org.teavm.model.ValueType;
import org.teavm.model.VariableReader;
import org.teavm.model.emit.ProgramEmitter;
import org.teavm.model.instructions.AbstractInstructionReader;
import org.teavm.model.instructions.InstructionReader;

/** Fills {@link NamedTypes} with each data structure whose {@code TYPE} a reachable method reads. */
final class TypeNames extends AbstractDependencyListener {
    private static final ValueType TYPE = ValueType.parse(ChannelType.class);
    private static final MethodReference ADD_ALL = new MethodReference(NamedTypes.class, "addAll", void.class);
    private static final MethodReference ADD = new MethodReference(NamedTypes.class, "add", ChannelType.class,
            void.class);

    /* Sorted, so that each build writes the same program. */
    private final Set<FieldReference> named = new TreeSet<>(Comparator.comparing(FieldReference::toString));

    @Override
    public void methodReached(DependencyAgent agent, MethodDependency reached) {
        ProgramReader program = reached.isMissing() ? null : reached.getMethod().getProgram();
        if (program == null) {
            return;
        }
        InstructionReader reader = new AbstractInstructionReader() {
            @Override
            public void getField(VariableReader receiver, @Nullable VariableReader instance, FieldReference field,
                    ValueType type) {
                if (instance == null && type.equals(TYPE) && isBuiltIn(field) && named.add(field)) {
                    // Nothing new can be reached once the body of addAll is written.
                    MethodDependency add = agent.linkMethod(ADD);
                    agent.linkField(field).getValue().connect(add.getVariable(1));
                    add.use();
                }
            }
        };
        program.getBasicBlocks().forEach(block -> block.readAllInstructions(reader));
    }

    /* A client on the JVM knows no others either. */
    private static boolean isBuiltIn(FieldReference field) {
        if (!field.getClassName().startsWith("dev.thalweg.dds.")) {
            return false;
        }
        try {
            java.lang.reflect.Field found = Class.forName(field.getClassName()).getDeclaredField(field.getFieldName());
            return Modifier.isPublic(found.getModifiers()) && DataTypes.all().contains(found.get(null));
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("cannot read " + field, e);
        }
    }

    @Override
    public void completing(DependencyAgent agent) {
        if (agent.getMethod(ADD_ALL) != null) {
            ProgramEmitter code = ProgramEmitter.create(ADD_ALL.getDescriptor(), agent.getClassHierarchy());
            for (FieldReference field : named) {
                code.initClass(field.getClassName()).invoke(ADD, code.getField(field, TYPE));
            }
            code.exit();
            agent.getIncrementalCache().setNoCache(ADD_ALL);
            agent.submitMethod(ADD_ALL, code.getProgram());
        }
    }
}
