// Builds the elements' stylesheet into target/BUNDLER/main.css, with each bundler's defaults for production.
import assert from "node:assert/strict";
import { cpSync } from "node:fs";
import { resolve } from "node:path";
import { promisify } from "node:util";
import Minimizer from "css-minimizer-webpack-plugin";
import * as esbuild from "esbuild";
import Extract from "mini-css-extract-plugin";
import * as vite from "vite";
import webpack from "webpack";

const entry = resolve("target/original/main.css");
cpSync("../../web/target/module/elements/elements.css", entry);

await vite.build({ logLevel: "error", build: { outDir: "target/vite", rolldownOptions: { input: entry, output: { assetFileNames: "main.css" } } } });
await esbuild.build({ entryPoints: [entry], bundle: true, minify: true, outdir: "target/esbuild" });
const result = await promisify(webpack)({
    mode: "production",
    entry,
    output: { path: resolve("target/webpack") },
    module: { rules: [{ test: /\.css$/, use: [Extract.loader, "css-loader"] }] },
    plugins: [new Extract()],
    optimization: { minimizer: [new Minimizer({ parallel: false })] },
});
assert.ok(!result.hasErrors(), result.toString());
