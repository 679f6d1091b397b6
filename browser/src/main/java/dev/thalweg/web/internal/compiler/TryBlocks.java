package dev.thalweg.web.internal.compiler;

import java.util.List;
import java.util.stream.IntStream;
import org.teavm.common.DominatorTree;
import org.teavm.common.GraphUtils;
import org.teavm.model.BasicBlock;
import org.teavm.model.ClassHolder;
import org.teavm.model.ClassHolderTransformer;
import org.teavm.model.ClassHolderTransformerContext;
import org.teavm.model.MethodHolder;
import org.teavm.model.Program;
import org.teavm.model.instructions.JumpInstruction;
import org.teavm.model.util.BasicBlockSplitter;
import org.teavm.model.util.ProgramUtils;
import org.teavm.vm.spi.TeaVMHost;
import org.teavm.vm.spi.TeaVMPlugin;

/**
 * Begins each {@code try} with an empty block. TeaVM optimizes a {@code catch} or {@code finally} as if the first block
 * had run to its end, so it would use the fields that this block writes or reads after the exception, and would not
 * initialize the classes that it uses there. TeaVM loads this class as a service.
 */
public final class TryBlocks implements TeaVMPlugin, ClassHolderTransformer {
    /** Called by TeaVM. */
    public TryBlocks() {}

    @Override
    public void install(TeaVMHost host) {
        host.add(this);
    }

    @Override
    public void transformClass(ClassHolder type, ClassHolderTransformerContext context) {
        for (MethodHolder method : type.getMethods()) {
            Program program = method.getProgram();
            if (program != null && blocks(program).stream().anyMatch(block -> !block.getTryCatchBlocks().isEmpty())) {
                split(program);
            }
        }
    }

    private static void split(Program program) {
        DominatorTree dominators = GraphUtils.buildDominatorTree(ProgramUtils.buildControlFlowGraph(program));
        BasicBlockSplitter splitter = new BasicBlockSplitter(program);
        for (BasicBlock block : blocks(program)) {
            if (block.getTryCatchBlocks().stream().map(clause -> clause.getHandler().getIndex())
                    .anyMatch(handler -> dominators.immediateDominatorOf(handler) == block.getIndex())) {
                JumpInstruction jump = new JumpInstruction();
                jump.setTarget(splitter.split(block, null));
                block.add(jump);
            }
        }
        splitter.fixProgram();
    }

    private static List<BasicBlock> blocks(Program program) {
        return IntStream.range(0, program.basicBlockCount()).mapToObj(program::basicBlockAt).toList();
    }
}
