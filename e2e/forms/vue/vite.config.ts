import vue from "@vitejs/plugin-vue";
import { defineConfig } from "vite";

export default defineConfig({
    plugins: [vue({ template: { compilerOptions: { isCustomElement: (tag) => tag.startsWith("thalweg-") } } })],
    base: "./",
    build: {
        outDir: "../target/vue",
        emptyOutDir: true,
        rolldownOptions: { input: ["index.html", "elements.ts"], output: { entryFileNames: "[name].js" } },
    },
});
