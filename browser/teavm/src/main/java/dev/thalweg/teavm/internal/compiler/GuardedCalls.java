package dev.thalweg.teavm.internal.compiler;

import dev.thalweg.teavm.internal.page.Traps;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.teavm.model.ClassHolder;
import org.teavm.model.ClassHolderTransformer;
import org.teavm.model.ClassHolderTransformerContext;
import org.teavm.model.Instruction;
import org.teavm.model.MethodReference;
import org.teavm.model.Variable;
import org.teavm.model.instructions.InvokeInstruction;

/**
 * Lets {@link Traps} make each call of a {@code Runnable} or a {@code Consumer} that Thalweg has in a {@code try} block. Edits,
 * listeners, timers and the stages of futures all begin with such a call.
 */
final class GuardedCalls implements ClassHolderTransformer {
    private static final Map<MethodReference, MethodReference> GUARDS = Map.of(
            new MethodReference(Runnable.class, "run", void.class),
            new MethodReference(Traps.class, "run", Runnable.class, void.class),
            new MethodReference(Consumer.class, "accept", Object.class, void.class),
            new MethodReference(Traps.class, "accept", Consumer.class, Object.class, void.class));

    @Override
    public void transformClass(ClassHolder type, ClassHolderTransformerContext context) {
        String name = type.getName();
        if (name.equals(CompletableFuture.class.getName())
                || (name.startsWith("dev.thalweg.") && !name.equals(Traps.class.getName()))) {
            type.getMethods().forEach(method -> Code.instructions(method).forEach(GuardedCalls::guard));
        }
    }

    private static void guard(Instruction instruction) {
        if (instruction instanceof InvokeInstruction call && !call.getBasicBlock().getTryCatchBlocks().isEmpty()
                && GUARDS.containsKey(call.getMethod())) {
            MethodReference guard = GUARDS.get(call.getMethod());
            call.replace(
                    Code.call(guard, call, Stream.concat(Stream.of(call.getInstance()), call.getArguments().stream())
                            .toArray(Variable[]::new)));
        }
    }
}
