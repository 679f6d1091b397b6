// Starts a page that TeaVM has compiled. Java builds copy this file as it is, so its types are all inferred.
{
    const script = document.currentScript;
    if (!(script instanceof HTMLScriptElement)) throw new Error('thalweg-page.js is loaded without type="module"');
    const { program = "classes", target = "js", arguments: given = "[]" } = script.dataset;
    if (target !== "js" && target !== "wasm") throw new Error(`data-target must be js or wasm, was ${target}`);
    const file = new URL(program, script.src).href;

    const load = async () => {
        if (target === "wasm" && "WebAssembly" in globalThis) {
            try {
                const runtime = await import(`${file}.wasm-runtime.js`);
                return (await runtime.load(`${file}.wasm`)).exports;
            } catch (error) {
                // The browser is too old for this WebAssembly, or the page's security policy forbids it.
                if (!(error instanceof WebAssembly.CompileError)) throw error;
            }
        }
        return import(`${file}.js`);
    };

    const parsed = new Promise((resolve) => {
        if (document.readyState === "loading") document.addEventListener("DOMContentLoaded", resolve);
        else resolve(undefined);
    });

    Promise.all([load(), parsed])
        .then(([{ main }]) => {
            if (!main) throw new Error(`${file}.js exports no main: set TeaVM's jsModuleType to ES2015`);
            main(JSON.parse(given));
        })
        .catch(reportError);
}
