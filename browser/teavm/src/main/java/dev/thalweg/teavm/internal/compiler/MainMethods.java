package dev.thalweg.teavm.internal.compiler;

import dev.thalweg.teavm.internal.page.ConsoleLog;
import dev.thalweg.teavm.internal.page.Waiting;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.teavm.model.ClassHolder;
import org.teavm.model.ClassHolderTransformer;
import org.teavm.model.ClassHolderTransformerContext;
import org.teavm.model.Instruction;
import org.teavm.model.MethodHolder;
import org.teavm.model.MethodReference;
import org.teavm.model.instructions.InvokeInstruction;

/**
 * Lets a method named {@code main} wait for futures, and makes it report uncaught exceptions. No other method can wait:
 * TeaVM turns each caller of one that does into a coroutine, so one listener would more than double the size of a page.
 */
final class MainMethods implements ClassHolderTransformer {
    private static final MethodReference WAIT = new MethodReference(Waiting.class, "untilDone",
            CompletableFuture.class, void.class);
    private static final MethodReference REPORT = new MethodReference(ConsoleLog.class, "reportUncaught", void.class);

    @Override
    public void transformClass(ClassHolder type, ClassHolderTransformerContext context) {
        for (MethodHolder method : type.getMethods()) {
            if (method.getName().equals("main") && method.getProgram() != null && Code.isApplication(type)) {
                List<Instruction> all = Code.instructions(method);
                all.getFirst().insertPrevious(Code.call(REPORT, all.getFirst()));
                for (Instruction instruction : all) {
                    if (instruction instanceof InvokeInstruction call && waits(call.getMethod())) {
                        call.insertPrevious(Code.call(WAIT, call, call.getInstance()));
                    }
                }
            }
        }
    }

    private static boolean waits(MethodReference method) {
        return method.getClassName().equals(CompletableFuture.class.getName()) && method.parameterCount() == 0
                && Set.of("join", "get").contains(method.getName());
    }
}
