<script setup>
import { ref, shallowRef, watchEffect } from "vue";
import { useData, withBase } from "vitepress";
import { useSeen } from "./demo.js";

/*
 * A panel of the page local.html: editor, rich or table. The sheet "document" is that tab of the demo. With `element`
 * instead of `sheet`, it is the example of a ready-made element: editor, threads, history, status or people.
 */
const props = defineProps({ sheet: String, element: String, title: { type: String, required: true } });
const page = props.element ? `/example.html?element=${props.element}`
  : props.sheet === "java" ? "/java-panel.html"
  : props.sheet === "document" ? "/document.html" : `/panel.html?sheet=${props.sheet}`;

const place = ref();
const seen = useSeen(place);

/* Not every browser passes the scheme of a frame on to its page. */
const { isDark } = useData();
const root = shallowRef();
watchEffect(() => root.value?.style.setProperty("color-scheme", isDark.value ? "dark" : "light"));

/* The panel is on the same host, so that the frame can be as high as it. */
function fit({ target: frame }) {
  const { body, documentElement } = frame.contentDocument;
  root.value = documentElement;
  new ResizeObserver(() => (frame.style.height = `${body.offsetHeight}px`)).observe(body);
}
</script>

<template>
  <div ref="place" class="demo panel" :class="element ?? sheet">
    <iframe v-if="seen" :src="withBase(page)" :title="title" @load="fit"></iframe>
  </div>
</template>
