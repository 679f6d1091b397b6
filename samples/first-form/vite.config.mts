import { defineConfig } from "vite";

export default defineConfig({
  root: "page",
  build: {
    outDir: "../src/main/resources/static",
    emptyOutDir: true,
    chunkSizeWarningLimit: 2000,
    // "use client" matters only to frameworks that render on a server.
    rolldownOptions: { onwarn: (warning, warn) => warning.code === "MODULE_LEVEL_DIRECTIVE" || warn(warning) },
  },
});
