package dev.thalweg.teavm.internal.compiler;

import org.teavm.backend.javascript.JavaScriptTarget;
import org.teavm.backend.javascript.TeaVMJavaScriptHost;
import org.teavm.backend.wasm.TeaVMWasmGCHost;
import org.teavm.backend.wasm.WasmGCTarget;
import org.teavm.dependency.DependencyListener;
import org.teavm.model.ClassHolderTransformer;
import org.teavm.vm.spi.TeaVMHost;
import org.teavm.vm.spi.TeaVMPlugin;

/** Prepares every TeaVM build that has this jar on its class path. TeaVM loads this class as a service. */
public final class PagePlugin implements TeaVMPlugin {
    /** Called by TeaVM. */
    public PagePlugin() {}

    @Override
    public void install(TeaVMHost host) {
        // Without checks, a null reference in WebAssembly is a trap, and a wrong index in JavaScript is undefined.
        if (host.getExtension(TeaVMWasmGCHost.class) instanceof WasmGCTarget wasm) {
            wasm.setStrict(true);
            host.add(new GuardedCalls());
        }
        if (host.getExtension(TeaVMJavaScriptHost.class) instanceof JavaScriptTarget js) {
            js.setStrict(true);
            js.add(new Loader());
            host.add(new StringBuilders());
        }
        JvmOnly jvmOnly = new JvmOnly();
        host.add((ClassHolderTransformer) jvmOnly);
        host.add((DependencyListener) jvmOnly);
        host.add(new MainMethods());
        host.add(new MissingMethods());
        host.add(new CheckedArithmetic());
        host.add(new ClassLiterals(host.getClassLoader()));
        host.add(new TypeNames());
    }
}
