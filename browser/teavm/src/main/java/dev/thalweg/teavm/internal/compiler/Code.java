package dev.thalweg.teavm.internal.compiler;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.teavm.model.AccessLevel;
import org.teavm.model.ClassHolder;
import org.teavm.model.ClassHolderTransformerContext;
import org.teavm.model.ElementModifier;
import org.teavm.model.Instruction;
import org.teavm.model.MethodHolder;
import org.teavm.model.MethodReference;
import org.teavm.model.ValueType;
import org.teavm.model.Variable;
import org.teavm.model.emit.ProgramEmitter;
import org.teavm.model.instructions.InvocationType;
import org.teavm.model.instructions.InvokeInstruction;

/** What the transformers need to read and change TeaVM's programs. */
final class Code {
    private Code() {}

    /** Returns whether a class belongs neither to the JDK, TeaVM nor Thalweg. */
    static boolean isApplication(ClassHolder type) {
        return Stream.of("java.", "org.teavm.", "org.threeten.", "dev.thalweg.").noneMatch(type.getName()::startsWith);
    }

    /** Returns a copy of a method's instructions, so that the caller can add and replace some. */
    static List<Instruction> instructions(MethodHolder method) {
        List<Instruction> all = new ArrayList<>();
        if (method.getProgram() != null) {
            method.getProgram().getBasicBlocks().forEach(block -> block.forEach(all::add));
        }
        return all;
    }

    /** Returns a call of a static method, with the line of another instruction. */
    static InvokeInstruction call(MethodReference method, Instruction at, Variable... arguments) {
        InvokeInstruction call = new InvokeInstruction();
        call.setType(InvocationType.SPECIAL);
        call.setMethod(method);
        call.setArguments(arguments);
        call.setLocation(at.getLocation());
        return call;
    }

    /** Adds a public method, and returns the emitter of its body. The last type of the signature is its result. */
    static ProgramEmitter addMethod(ClassHolder owner, boolean isStatic, ClassHolderTransformerContext context,
            String name, ValueType... signature) {
        MethodHolder method = new MethodHolder(name, signature);
        method.setLevel(AccessLevel.PUBLIC);
        if (isStatic) {
            method.getModifiers().add(ElementModifier.STATIC);
        }
        owner.addMethod(method);
        return ProgramEmitter.create(method, context.getHierarchy());
    }
}
