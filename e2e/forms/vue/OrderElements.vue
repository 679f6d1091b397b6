<!-- @strictTemplates false -->
<script setup lang="ts">
// The elements of ElementsScenario.
import "thalweg/elements";
import type { HistoryProperties, ThreadsProperties } from "thalweg/elements";
import { ref } from "vue";

const { client, container, comments, suggestions, editor, users } = Reflect.get(window, "ada") as HistoryProperties & ThreadsProperties;
const point = ref<number>();
</script>

<template>
  <thalweg-status :container="container" />
  <thalweg-people :container="container" max="2" />
  <thalweg-threads :comments="comments" :suggestions="suggestions" :editor="editor" :users="users" />
  <thalweg-history :client="client" :container="container" text="text" @thalweg-preview="point = $event.detail.sequenceNumber" />
  <p id="point">{{ point }}</p>
</template>
