<script setup lang="ts">
import { useDocument, useForm, useStatus, useTree, useValue } from "thalweg/vue";
import { useTemplateRef, watchEffect } from "vue";
import LineRow from "./LineRow.vue";
import { id, newLine } from "./target/client";
import { configurations, schema } from "./target/schema";

const { document: container } = useDocument(id, schema);
const order = useTree(() => container.value?.initialObjects.order, configurations.order);
const lines = useValue(() => order.value?.lines);
const urgent = useValue(order, (order) => order.urgent);
const status = useStatus(container);
const editable = (name: string) => name !== "priority" || !urgent.value;
// The options are evaluated again whenever the status changes, which must not bind the form again.
useForm(useTemplateRef("form"), () => status.value && container.value && order.value && { value: order.value, container: container.value, editable });
watchEffect(() => Object.assign(window, { container: container.value, order: order.value }));
</script>

<template>
    <form v-if="container && order && status" ref="form">
        <label>Title <input name="title" required></label>
        <label>Budget <input name="budget"></label>
        <label>Due <input name="due" type="date"></label>
        <label><input name="urgent" type="checkbox"> Urgent</label>
        <select name="priority" aria-label="Priority"></select>
        <label><input name="payment" type="radio" value="CARD"> Card</label>
        <label><input name="payment" type="radio" value="INVOICE"> Invoice</label>
        <textarea name="notes" aria-label="Notes"></textarea>
        <ul>
            <LineRow v-for="(line, i) in lines" :key="line.id" :container="container" :line="line">
                <button type="button" :disabled="status.readOnly" @click="order.lines.moveToIndex(i - 1, i)">Up</button>
                <button type="button" :disabled="status.readOnly" @click="order.lines.removeAt(i)">Remove</button>
            </LineRow>
        </ul>
        <button type="button" :disabled="status.readOnly" @click="order.lines.push(newLine())">Add</button>
    </form>
    <p id="status">{{ status?.unsaved ? "saving" : status?.connectionState }}</p>
</template>
