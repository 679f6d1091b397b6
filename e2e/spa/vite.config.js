import vue from "@vitejs/plugin-vue";

export default {
    plugins: [vue({ template: { compilerOptions: { isCustomElement: (tag) => tag.startsWith("thalweg-") } } })],
    build: { outDir: "target/site", rolldownOptions: { input: ["react.html", "vue.html", "angular.html", "plain.html"] } },
};
