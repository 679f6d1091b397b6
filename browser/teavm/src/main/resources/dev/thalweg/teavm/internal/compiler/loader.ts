// Starts a page that TeaVM has compiled. Java builds copy this file as it is, so its types are all inferred.
{
    const script = document.currentScript;
    if (!(script instanceof HTMLScriptElement)) throw new Error('thalweg-page.js is loaded without type="module"');
    const { program = "classes", target = "js", arguments: given = "[]" } = script.dataset;
    if (target !== "js" && target !== "wasm") throw new Error(`data-target must be js or wasm, was ${target}`);
    const file = new URL(program, script.src).href;

    // A web server for development may send no rules for caches, and a reload would then run the previous build.
    const lookUp = async (url = "") => {
        const head = ["localhost", "127.0.0.1", "[::1]"].includes(location.hostname)
            ? await fetch(url, { method: "HEAD", cache: "no-store" }).catch(() => undefined)
            : undefined;
        const time = head?.headers.has("Cache-Control") ? undefined : head?.headers.get("Last-Modified");
        return { url: time ? `${url}?${Date.parse(time)}` : url, missing: head?.status === 404 };
    };

    const load = async () => {
        const wasm = target === "wasm" && "WebAssembly" in globalThis ? await lookUp(`${file}.wasm`) : undefined;
        // Watch deletes that file, because it builds only JavaScript.
        if (wasm && !wasm.missing) {
            try {
                const runtime = await import(`${file}.wasm-runtime.js`);
                return (await runtime.load(wasm.url)).exports;
            } catch (error) {
                // The browser is too old for this WebAssembly, or the page's security policy forbids it.
                if (!(error instanceof WebAssembly.CompileError)) throw error;
            }
        }
        return import((await lookUp(`${file}.js`)).url);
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
