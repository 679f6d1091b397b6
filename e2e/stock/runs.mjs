// The commands of stock.mjs for random runs (MixedRun.java). Fluid's packages are unmodified. The containers are loaded
// without Fluid's clients for services, which can neither set the options of a string nor write a summary on request.

import {
  ConnectionState, createDetachedContainer, loadExistingContainer, loadSummarizerContainerAndMakeSummary,
} from "@fluidframework/container-loader/internal";
import { createDOProviderContainerRuntimeFactory, createFluidContainer } from "@fluidframework/fluid-static/internal";
import { matrix } from "./matrices.mjs";
import { string } from "./strings.mjs";
import { tree } from "./trees.mjs";

const subjects = { matrix, string, tree };

const runtimeFactory = ({ subject, version = "2.0.0" }) => createDOProviderContainerRuntimeFactory({
  schema: { initialObjects: { subject: subjects[subject].kind } },
  minVersionForCollaboration: version,
  runtimeOptionOverrides: { summaryOptions: { summaryConfigOverrides: {
    state: "summaryOnRequest", initialSummarizerDelayMs: 0, maxAckWaitTime: 60_000, maxOpsSinceLastSummary: 7000,
  } } },
});

// Returns a driver whose connections ask for no noops, as the configuration of a service can.
function withoutNoops(factory) {
  const never = { noopTimeFrequency: Infinity, noopCountFrequency: Infinity };
  const wrap = (method) => async (...values) => {
    const service = await factory[method](...values);
    const connect = service.connectToDeltaStream.bind(service);
    service.connectToDeltaStream = async (client) => {
      const connection = await connect(client);
      Object.assign(connection.serviceConfiguration, never);
      return connection;
    };
    return service;
  };
  return {
    ILayerCompatDetails: factory.ILayerCompatDetails,
    createContainer: wrap("createContainer"),
    createDocumentService: wrap("createDocumentService"),
  };
}

class Member {
  held = false;
  sent = 0;

  constructor(container, subject) {
    this.container = container;
    this.subject = subject;
    container.deltaManager.on("submitOp", ({ type }) => (this.sent += type === "op" ? 1 : 0));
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
export function runCommands(client) {
  const members = new Map();

  function loader(settings) {
    const { subject, writes, noops } = settings;
    const enabled = subjects[subject].options?.(settings);
    const fluidExport = runtimeFactory(settings);
    const details = { capabilities: { interactive: true } };
    return {
      urlResolver: client.urlResolver,
      documentServiceFactory: noops ? client.documentServiceFactory : withoutNoops(client.documentServiceFactory),
      codeLoader: { load: async () => ({ module: { fluidExport }, details: { package: "no-dynamic-package" } }) },
      options: { ...enabled, client: { details, permission: [], scopes: [], user: { id: "" }, mode: "write" } },
      configProvider: { getRawConfig: (name) => ({ "Fluid.Container.ForceWriteConnection": writes })[name] },
    };
  }

  async function keep(doc, container, { subject }) {
    const { initialObjects } = await createFluidContainer({ container });
    const member = new Member(container, subjects[subject].open(initialObjects.subject));
    members.set(doc, member);
    return member;
  }

  return {
    async runCreate({ doc, ...settings }) {
      const codeDetails = { package: "no-dynamic-package", config: {} };
      const container = await createDetachedContainer({ ...loader(settings), codeDetails });
      const { subject } = await keep(doc, container, settings);
      subject.initialize(settings);
      await container.attach({ url: "", headers: { createNew: true } });
      return container.resolvedUrl.id;
    },
    // Returns the sequence number of the summary that it loaded.
    async runOpen({ doc, id, ...settings }) {
      const container = await loadExistingContainer({ ...loader(settings), request: { url: id } });
      await keep(doc, container, settings);
      return container.deltaManager.initialSequenceNumber;
    },
    async runSummarize({ id, ...settings }) {
      const request = { url: id };
      const { success, error } = await loadSummarizerContainerAndMakeSummary({ ...loader(settings), request });
      if (!success) throw error;
    },
    // Returns the number of messages that it has sent.
    async runEdit({ doc, turn }) {
      const member = members.get(doc);
      const before = member.sent;
      member.requireOpen();
      for (const edit of turn) member.subject.edit(edit);
      await new Promise(setImmediate);
      member.requireOpen();
      return member.sent - before;
    },
    async runState({ doc, sequenceNumber }) {
      const member = members.get(doc);
      await member.until(() => member.container.deltaManager.lastSequenceNumber >= sequenceNumber);
      return member.subject.state();
    },
    // Stops processing messages, as if the network delayed them.
    async runHold({ doc }) {
      const member = members.get(doc);
      if (!member.held) await member.container.deltaManager.inbound.pause();
      member.held = true;
    },
    // From now on, the minimum sequence number stands still for this client, so it keeps all removed text.
    async runKeepRemoved({ doc }) {
      const member = members.get(doc);
      // While it connects, it may receive a message twice, and requires both to be equal.
      await member.until(() => member.container.connectionState === ConnectionState.Connected);
      const { inbound, minimumSequenceNumber } = member.container.deltaManager;
      inbound.on("push", (message) => (message.minimumSequenceNumber = minimumSequenceNumber));
    },
    runDisconnect: ({ doc }) => members.get(doc).container.disconnect(),
    // Returns the client's id when it is connected and its edits are acknowledged.
    async runResume({ doc }) {
      const member = members.get(doc);
      const { container } = member;
      member.requireOpen();
      if (member.held) container.deltaManager.inbound.resume();
      member.held = false;
      container.connect();
      await member.until(() => container.connectionState === ConnectionState.Connected && !container.isDirty);
      return container.clientId;
    },
    runSequenceNumber: ({ doc }) => members.get(doc).container.deltaManager.lastSequenceNumber,
    runDispose({ doc }) {
      members.get(doc)?.container.dispose();
      members.delete(doc);
    },
  };
}
