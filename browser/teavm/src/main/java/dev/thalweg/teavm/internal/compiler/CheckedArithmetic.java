package dev.thalweg.teavm.internal.compiler;

import dev.thalweg.teavm.internal.page.Checks;
import org.teavm.model.ClassHolder;
import org.teavm.model.ClassHolderTransformer;
import org.teavm.model.ClassHolderTransformerContext;
import org.teavm.model.Instruction;
import org.teavm.model.MethodReference;
import org.teavm.model.instructions.BinaryInstruction;
import org.teavm.model.instructions.BinaryOperation;
import org.teavm.model.instructions.ConstructArrayInstruction;
import org.teavm.model.instructions.ConstructMultiArrayInstruction;
import org.teavm.model.instructions.InvokeInstruction;
import org.teavm.model.instructions.NumericOperandType;

/** Adds the {@link Checks} of divisions and array sizes to an application, which TeaVM's {@code strict} leaves out. */
final class CheckedArithmetic implements ClassHolderTransformer {
    private static final MethodReference ARRAY_SIZE = new MethodReference(Checks.class, "arraySize", int.class,
            void.class);

    @Override
    public void transformClass(ClassHolder type, ClassHolderTransformerContext context) {
        if (Code.isApplication(type) || type.getName().equals(Math.class.getName())) {
            type.getMethods().forEach(method -> Code.instructions(method).forEach(CheckedArithmetic::check));
        }
    }

    private static void check(Instruction instruction) {
        switch (instruction) {
            case BinaryInstruction binary when binary.getOperation() == BinaryOperation.DIVIDE ->
                    replace(binary, "divide");
            case BinaryInstruction binary when binary.getOperation() == BinaryOperation.MODULO ->
                    replace(binary, "modulo");
            case ConstructArrayInstruction array -> array.insertPrevious(Code.call(ARRAY_SIZE, array, array.getSize()));
            case ConstructMultiArrayInstruction array ->
                    array.getDimensions().forEach(size -> array.insertPrevious(Code.call(ARRAY_SIZE, array, size)));
            default -> {
            }
        }
    }

    private static void replace(BinaryInstruction binary, String name) {
        NumericOperandType type = binary.getOperandType();
        if (type == NumericOperandType.INT || type == NumericOperandType.LONG) {
            Class<?> number = type == NumericOperandType.INT ? int.class : long.class;
            InvokeInstruction call = Code.call(new MethodReference(Checks.class, name, number, number, number), binary,
                    binary.getFirstOperand(), binary.getSecondOperand());
            call.setReceiver(binary.getReceiver());
            binary.replace(call);
        }
    }
}
