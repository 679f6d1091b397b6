<script setup>
import { ref } from "vue";

defineProps(["id"]);
const opened = ref("");
</script>

<template>
  <h1>{{ opened }}</h1>
  <thalweg-document :name="'product-' + id" @thalweg-open="opened = $event.target.value.name" @thalweg-close="opened = ''">
    <form method="dialog">
      <label>Name <input name="name"></label>
      <thalweg-editor text="description" aria-label="Description" />
    </form>
  </thalweg-document>
</template>
