<script setup>
import { data } from "./benchmarks.data.js";

/* A chart of one table of the pages in tools/bench: points on a logarithmic scale, grouped by row. */
const props = defineProps({ name: { type: String, required: true } });
const { title, unit, better, groups, ticks } = data[props.name];

const position = (value) => {
  const [from, to] = [ticks[0], ticks.at(-1)].map(Math.log10);
  return `${(100 * (Math.log10(value) - from)) / (to - from)}%`;
};
const short = (tick) => tick.toLocaleString("en", { notation: "compact", maximumSignificantDigits: 3 });
</script>

<template>
  <figure class="chart">
    <figcaption><strong>{{ title }}</strong>, {{ unit }}. {{ better }} is better.</figcaption>
    <div v-for="group in groups" :key="group.label" class="group">
      <p>{{ group.label }}</p>
      <div v-for="{ name, value, text } in group.values" :key="name" class="row" :class="{ own: name.startsWith('Thalweg') }">
        <span>{{ name }}</span>
        <span class="track" aria-hidden="true">
          <i v-for="tick in ticks" :key="tick" class="line" :style="{ left: position(tick) }"></i>
          <i class="point" :style="{ left: position(value) }"></i>
        </span>
        <span class="value">{{ text }}</span>
      </div>
    </div>
    <div class="row axis" :class="{ dense: ticks.length > 5 }" aria-hidden="true">
      <span>{{ unit }}</span>
      <span class="track">
        <i v-for="tick in ticks" :key="tick" class="tick" :style="{ left: position(tick) }">{{ short(tick) }}</i>
      </span>
      <span></span>
    </div>
  </figure>
</template>

<style scoped>
.chart {
  margin: 1.5rem 0 2.5rem;
  font-size: 0.8125rem;
  line-height: 1.25rem;
}

figcaption {
  font-size: 0.9375rem;
  line-height: 1.5rem;
}

.group p {
  margin: 0.75rem 0 0.125rem;
  line-height: 1.25rem;
  color: var(--vp-c-text-2);
}

.row {
  display: grid;
  grid-template-columns: 10.5rem 1fr 4.5rem;
  gap: 0.75rem;
}

.own {
  font-weight: 600;
}

.track {
  position: relative;
}

.line {
  position: absolute;
  inset-block: 0;
  border-left: 1px solid var(--vp-c-divider);
}

.point {
  position: absolute;
  top: 0.3125rem;
  width: 0.625rem;
  height: 0.625rem;
  margin-left: -0.3125rem;
  border: 2px solid var(--vp-c-text-2);
  border-radius: 50%;
  background: var(--vp-c-bg);
}

.own .point {
  border-color: var(--vp-c-brand-1);
  background: var(--vp-c-brand-1);
}

.value {
  text-align: right;
  font-variant-numeric: tabular-nums;
}

.axis {
  margin-top: 0.375rem;
  color: var(--vp-c-text-2);
}

.tick {
  position: absolute;
  font-style: normal;
  transform: translateX(-50%);
}

@media (max-width: 639px) {
  .row {
    grid-template-columns: 7rem 1fr 3.75rem;
    gap: 0.5rem;
  }

  .dense .tick:nth-child(even) {
    visibility: hidden;
  }
}
</style>
