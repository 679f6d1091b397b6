<script setup>
import { useField } from "thalweg/vue";
import { ref, shallowRef } from "vue";

defineProps(["id"]);
// These bindings outlast the dialog.
const row = shallowRef();
const [launch, name] = ["launch", "name"].map((each) => useField(() => row.value && { ...row.value, name: each }));
const open = ref(true);
</script>

<template>
  <v-dialog v-model="open" max-width="500" :close-on-back="false">
    <thalweg-document :name="`product-${id}`" @thalweg-open="row = { container: $event.target.container, value: $event.target.value }">
      <form method="dialog">
        <v-card>
          <v-btn @click="open = false">Cancel</v-btn><v-btn data-thalweg-save>Save</v-btn>
          <input :ref="name.controlRef" type="password" aria-label="Code" :disabled="name.disabled" @focus="name.onFocus">
          <v-date-input :ref="launch.controlRef" v-model="launch.value" label="Launch" :disabled="launch.disabled"
            :menu-props="{ closeOnBack: false }" @focus="launch.onFocus" />
        </v-card>
      </form>
    </thalweg-document>
  </v-dialog>
</template>
