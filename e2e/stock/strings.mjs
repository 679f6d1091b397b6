// A SharedString in random runs (runs.mjs, StringSubject.java).

import { SharedString } from "@fluidframework/sequence/legacy";

const LABEL = "ranges";
// Fluid's options by the names of Thalweg's WriteOption.
const OPTIONS = {
  OBLITERATE: ["mergeTreeEnableObliterate", "mergeTreeEnableObliterateReconnect"],
  SIDED_OBLITERATE: ["mergeTreeEnableSidedObliterate"],
  ANNOTATE_ADJUST: ["mergeTreeEnableAnnotateAdjust"],
  INTERVAL_STICKINESS: ["intervalStickinessEnabled"],
  SNAPSHOT_V1: ["newMergeTreeSnapshotFormat"],
};

const ends = ({ start, startSide, end, endSide }) =>
  startSide + endSide === 0
    ? { start, end }
    : { start: { pos: start, side: startSide }, end: { pos: end, side: endSide } };

const edits = {
  insert: (string, { start, text, props }) => string.insertText(start, text, props),
  marker: (string, { start, props }) => string.insertMarker(start, 1, props),
  remove: (string, { start, end }) => string.removeText(start, end),
  replace: (string, { start, end, text }) => string.replaceText(start, end, text),
  group(string, { start, end, text, props }) {
    string.groupOperation({
      type: 3,
      ops: [{ type: 1, pos1: start, pos2: end }, { type: 0, pos1: start, seg: { text, props } }],
    });
  },
  annotate: (string, { start, end, props }) => string.annotateRange(start, end, props),
  annotateMarker: (string, { id, props }) => string.annotateMarker(string.getMarkerFromId(id), props),
  adjust: (string, { start, end, props }) => string.annotateAdjustRange(start, end, props),
  obliterate: (string, { start, end }) => string.obliterateRange(start, end),
  obliterateSided: (string, { start, startSide, end, endSide }) =>
    string.obliterateRange({ pos: start, side: startSide }, { pos: end, side: endSide }),
  addInterval: (string, edit) =>
    string.getIntervalCollection(LABEL).add({ ...ends(edit), id: edit.id, props: edit.props }),
  moveInterval: (string, edit) => string.getIntervalCollection(LABEL).change(edit.id, ends(edit)),
  annotateInterval: (string, { id, props }) => string.getIntervalCollection(LABEL).change(id, { props }),
  removeInterval: (string, { id }) => string.getIntervalCollection(LABEL).removeIntervalById(id),
};

function stateOf(string) {
  const units = [];
  string.walkSegments(({ text, refType, properties }) => {
    for (const unit of text?.split("") ?? [refType]) units.push([unit, { ...properties }]);
    return true;
  });
  const intervals = {};
  for (const interval of string.getIntervalCollection(LABEL)) {
    const { intervalId: _id, referenceRangeLabels: _labels, ...properties } = interval.properties;
    intervals[interval.getIntervalId()] = [
      string.localReferencePositionToPosition(interval.start), interval.startSide,
      string.localReferencePositionToPosition(interval.end), interval.endSide, properties,
    ];
  }
  return { units, intervals };
}

export const string = {
  kind: SharedString,
  options: ({ options }) => Object.fromEntries(options.flatMap((name) => OPTIONS[name]).map((name) => [name, true])),
  open: (channel) => ({
    initialize: ({ text }) => channel.insertText(0, text),
    edit: (edit) => edits[edit.kind](channel, edit),
    state: () => stateOf(channel),
  }),
};
