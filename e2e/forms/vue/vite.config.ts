import vue from "@vitejs/plugin-vue";
import { defineConfig } from "vite";

export default defineConfig({ plugins: [vue()], base: "./", build: { outDir: "../target/vue", emptyOutDir: true } });
