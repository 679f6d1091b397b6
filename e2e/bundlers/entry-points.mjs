// Bundles each entry point for browsers into target/application/BUNDLER/NAME.js, and fails on any warning.
// The libraries that are peers of the package stay outside.
import assert from "node:assert/strict";
import { cpSync, rmSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { promisify } from "node:util";
import * as esbuild from "esbuild";
import * as vite from "vite";
import webpack from "webpack";
import manifest from "../../web/target/module/package.json" with { type: "json" };

const root = resolve("target/application");
rmSync(root, { recursive: true, force: true });
cpSync("../../web/target/module", join(root, "node_modules/thalweg"), { recursive: true });
writeFileSync(join(root, "index.html"), "<!doctype html><title>Bundles</title>");

const paths = Object.keys(manifest.exports).filter((path) => !/^\.\/(cloudflare|deno)$|\.(css|json)$/.test(path));
const entries = Object.fromEntries(paths.map((path) => {
    const name = path.slice(2).replace("/", "-") || "thalweg";
    const file = join(root, `${name}.mjs`);
    writeFileSync(file, `import * as all from "thalweg${path.slice(1)}"; globalThis.bundled = all;`);
    return [name, file];
}));
assert.ok(entries.thalweg && entries.wasm && entries["angular-forms"], paths.join());
const peers = Object.keys(manifest.peerDependencies);
const isPeer = (name) => peers.some((peer) => name === peer || name.startsWith(`${peer}/`));

const { warnings } = await esbuild.build({ entryPoints: entries, bundle: true, splitting: true, format: "esm", external: peers, outdir: join(root, "esbuild") });
assert.deepEqual(warnings, []);

const logged = [];
// Server components need this directive, and the plugin for React suppresses the warning.
const log = (message) => message.includes('directive "use client"') || logged.push(message);
await vite.build({
    root,
    base: "./",
    customLogger: { ...vite.createLogger("warn"), warn: log, warnOnce: log },
    logLevel: "warn",
    build: { outDir: "vite", minify: false, chunkSizeWarningLimit: Infinity,
        rolldownOptions: { input: entries, external: isPeer, checks: { pluginTimings: false }, output: { entryFileNames: "[name].js" } } },
});
assert.deepEqual(logged, []);

const result = await promisify(webpack)({
    mode: "production",
    entry: entries,
    output: { path: join(root, "webpack"), filename: "[name].js", module: true },
    experiments: { outputModule: true },
    externals: async ({ request }) => (isPeer(request) ? request : undefined),
    // These only take time.
    optimization: { minimize: false, concatenateModules: false },
    performance: false,
});
assert.ok(!result.hasErrors() && !result.hasWarnings(), result.toString("errors-warnings"));
