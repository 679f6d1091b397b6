<script setup>
import { ref } from "vue";
import { withBase } from "vitepress";
import { useSeen } from "./demo.js";

/* A panel of the page local.html: editor, rich or table. The sheet "document" is that tab of the demo. */
defineProps({ sheet: { type: String, required: true }, title: { type: String, required: true } });

const place = ref();
const seen = useSeen(place);

/* The panel is on the same host, so that the frame can be as high as it. */
function fit({ target: frame }) {
  const { body } = frame.contentDocument;
  new ResizeObserver(() => (frame.style.height = `${body.offsetHeight}px`)).observe(body);
}
</script>

<template>
  <div ref="place" class="demo panel">
    <iframe v-if="seen" :src="withBase(sheet === 'document' ? '/document.html' : `/panel.html?sheet=${sheet}`)" :title="title" @load="fit"></iframe>
  </div>
</template>
