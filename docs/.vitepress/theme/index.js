import DefaultTheme from "vitepress/theme-without-fonts";
import BenchmarkChart from "./BenchmarkChart.vue";
import JavaClass from "./JavaClass.vue";
import LocalPanel from "./LocalPanel.vue";
import MermaidDiagram from "./MermaidDiagram.vue";
import { ThalwegDemo } from "./demo.js";
import "./site.css";

export default {
  extends: DefaultTheme,
  enhanceApp({ app }) {
    const components = { BenchmarkChart, JavaClass, LocalPanel, MermaidDiagram, ThalwegDemo };
    for (const [name, component] of Object.entries(components)) {
      app.component(name, component);
    }
  },
};
