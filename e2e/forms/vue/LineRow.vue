<script setup lang="ts">
import type { Container } from "thalweg/app";
import { useForm } from "thalweg/vue";
import { useTemplateRef } from "vue";
import type { Line } from "./target/schema";

const props = defineProps<{ container: Container; line: Line }>();
useForm(useTemplateRef("row"), () => ({ value: props.line, container: props.container }));
</script>

<template>
    <li ref="row">
        <input name="article" aria-label="Article">
        <input name="count" type="number" aria-label="Count">
        <slot></slot>
    </li>
</template>
