// The commands of stock.mjs for random runs with a SharedString (StringRun.java). Fluid's packages are unmodified. The
// containers are loaded without Fluid's clients for services, which can neither set the options of a string nor write
// a summary on request.

import {
  ConnectionState, createDetachedContainer, loadExistingContainer, loadSummarizerContainerAndMakeSummary,
} from "@fluidframework/container-loader/internal";
import { createDOProviderContainerRuntimeFactory, createFluidContainer } from "@fluidframework/fluid-static/internal";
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

const fluidExport = createDOProviderContainerRuntimeFactory({
  schema: { initialObjects: { text: SharedString } },
  minVersionForCollaboration: "2.0.0",
  runtimeOptionOverrides: { summaryOptions: { summaryConfigOverrides: {
    state: "summaryOnRequest", initialSummarizerDelayMs: 0, maxAckWaitTime: 60_000, maxOpsSinceLastSummary: 7000,
  } } },
});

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

class Member {
  held = false;

  constructor(container, string) {
    this.container = container;
    this.string = string;
    container.on("closed", (error) => (this.error ??= error?.message));
  }

  requireOpen() {
    if (this.container.closed) throw new Error(`the container closed: ${this.error}`);
  }

  async until(reached) {
    const { container } = this;
    const events = [
      [container, "connected"], [container, "saved"], [container, "closed"], [container.deltaManager, "op"],
    ];
    while (!container.closed && !reached()) {
      const look = await new Promise((resolve) => {
        const listener = () => resolve(listener);
        for (const [emitter, event] of events) emitter.on(event, listener);
      });
      for (const [emitter, event] of events) emitter.off(event, look);
    }
    this.requireOpen();
  }
}

/** Returns the commands, for the service of a TinyliciousClient. */
export function stringCommands(client) {
  const members = new Map();

  function loader({ options, writes }) {
    const enabled = Object.fromEntries(options.flatMap((name) => OPTIONS[name]).map((name) => [name, true]));
    const details = { capabilities: { interactive: true } };
    return {
      urlResolver: client.urlResolver,
      documentServiceFactory: client.documentServiceFactory,
      codeLoader: { load: async () => ({ module: { fluidExport }, details: { package: "no-dynamic-package" } }) },
      options: { ...enabled, client: { details, permission: [], scopes: [], user: { id: "" }, mode: "write" } },
      configProvider: { getRawConfig: (name) => ({ "Fluid.Container.ForceWriteConnection": writes })[name] },
    };
  }

  async function keep(doc, container) {
    const member = new Member(container, (await createFluidContainer({ container })).initialObjects.text);
    members.set(doc, member);
    return member;
  }

  return {
    async stringCreate({ doc, text, ...settings }) {
      const codeDetails = { package: "no-dynamic-package", config: {} };
      const container = await createDetachedContainer({ ...loader(settings), codeDetails });
      const { string } = await keep(doc, container);
      string.insertText(0, text);
      await container.attach({ url: "", headers: { createNew: true } });
      return container.resolvedUrl.id;
    },
    // Returns the sequence number of the summary that it loaded.
    async stringOpen({ doc, id, ...settings }) {
      const { container } = await keep(doc, await loadExistingContainer({ ...loader(settings), request: { url: id } }));
      return container.deltaManager.initialSequenceNumber;
    },
    async stringSummarize({ id, ...settings }) {
      const request = { url: id };
      const { success, error } = await loadSummarizerContainerAndMakeSummary({ ...loader(settings), request });
      if (!success) throw error;
    },
    stringEdit({ doc, turn }) {
      const member = members.get(doc);
      member.requireOpen();
      for (const edit of turn) edits[edit.kind](member.string, edit);
    },
    async stringState({ doc, sequenceNumber }) {
      const member = members.get(doc);
      await member.until(() => member.container.deltaManager.lastSequenceNumber >= sequenceNumber);
      return stateOf(member.string);
    },
    // Stops processing messages, as if the network delayed them.
    async stringHold({ doc }) {
      const member = members.get(doc);
      if (!member.held) await member.container.deltaManager.inbound.pause();
      member.held = true;
    },
    // From now on, the minimum sequence number stands still for this client, so it keeps all removed text.
    async stringKeepRemoved({ doc }) {
      const member = members.get(doc);
      // While it connects, it may receive a message twice, and requires both to be equal.
      await member.until(() => member.container.connectionState === ConnectionState.Connected);
      const { inbound, minimumSequenceNumber } = member.container.deltaManager;
      inbound.on("push", (message) => (message.minimumSequenceNumber = minimumSequenceNumber));
    },
    stringDisconnect: ({ doc }) => members.get(doc).container.disconnect(),
    // Returns the client's id when it is connected and its edits are acknowledged.
    async stringResume({ doc }) {
      const member = members.get(doc);
      const { container } = member;
      member.requireOpen();
      if (member.held) container.deltaManager.inbound.resume();
      member.held = false;
      container.connect();
      await member.until(() => container.connectionState === ConnectionState.Connected && !container.isDirty);
      return container.clientId;
    },
    stringSequenceNumber: ({ doc }) => members.get(doc).container.deltaManager.lastSequenceNumber,
    stringDispose({ doc }) {
      members.get(doc)?.container.dispose();
      members.delete(doc);
    },
  };
}
