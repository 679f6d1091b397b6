// A driver for Fluid's loader that uses a service as Levee's driver does: Phoenix Channels, and commits for summaries.

import { createHmac, randomUUID } from "node:crypto";
import { EventEmitter } from "node:events";
import { Socket } from "phoenix";

const base64 = (value) => Buffer.from(typeof value === "string" ? value : JSON.stringify(value)).toString("base64url");

/** Signs a document token with the scopes of a member, as the service does. */
const sign = (service, documentId, user) => {
  const now = Math.floor(Date.now() / 1000);
  const text = `${base64({ alg: "HS256" })}.${base64({
    documentId, tenantId: service.tenant, scopes: ["doc:read", "doc:write", "doc:summarize"], user, ver: "1.0",
    jti: randomUUID(), iat: now, exp: now + 3600,
  })}`;
  return `${text}.${createHmac("sha256", service.key).update(text).digest("base64url")}`;
};

class Connection extends EventEmitter {
  initialMessages = [];
  initialSignals = [];
  disposed = false;

  static async open(service, documentId, user, client) {
    const connection = new Connection();
    const token = sign(service, documentId, user);
    connection.socket = new Socket(`${service.url.replace(/^http/, "ws")}/socket`,
      { params: { token }, transport: WebSocket });
    connection.socket.onClose(() => connection.lost());
    connection.socket.connect();
    connection.channel = connection.socket.channel(`document:${service.tenant}:${documentId}`, { token });
    await connection.join({ tenantId: service.tenant, id: documentId, token, client, mode: "write",
      versions: ["^0.4.0", "^0.3.0", "^0.2.0", "^0.1.0"] });
    return connection;
  }

  async join(request) {
    const { channel } = this;
    const connected = await new Promise((resolve, reject) => {
      channel.on("connect_document_success", resolve);
      channel.on("connect_document_error", (error) => reject(new Error(error.message)));
      channel.on("op", ({ documentId, op }) => {
        if (this.clientId === undefined) this.initialMessages.push(...op);
        else this.emit("op", documentId, op);
      });
      channel.on("signal", (signal) => {
        if (this.clientId === undefined) this.initialSignals.push(signal);
        else this.emit("signal", signal);
      });
      // The members of the first rejection are in the event itself.
      channel.on("nack", (nack) => this.emit("nack", request.id, [nack]));
      channel.join().receive("ok", () => channel.push("connect_document", request))
        .receive("error", (error) => reject(new Error(JSON.stringify(error))));
    });
    connected.initialMessages.push(...this.initialMessages);
    connected.initialSignals.push(...this.initialSignals);
    if (!connected.initialClients.some((other) => other.clientId === connected.clientId)) {
      connected.initialClients.push({ clientId: connected.clientId, client: request.client });
    }
    Object.assign(this, connected);
  }

  submit(messages) {
    this.channel.push("submitOp", { clientId: this.clientId, messageBatches: [messages] });
  }

  submitSignal(content, targetClientId) {
    this.channel.push("submitSignal", { clientId: this.clientId, contentBatches: [[{ content, targetClientId }]] });
  }

  lost() {
    if (!this.disposed) {
      this.emit("disconnect", { errorType: "genericNetworkError", canRetry: true, message: "disconnected" });
    }
  }

  dispose() {
    if (!this.disposed) {
      this.disposed = true;
      this.channel.leave();
      this.socket.disconnect();
      this.removeAllListeners();
    }
  }
}

class Storage {
  policies = {};

  constructor(driver, request, documentId) {
    this.driver = driver;
    this.git = (method, path, body) => request(method, `/repos/TENANT/git/${path}`, body);
    this.documentId = documentId;
  }

  async getVersions() {
    try {
      const { object } = await this.git("GET", `refs/heads/${this.documentId}`);
      const commit = await this.git("GET", `commits/${object.sha}`);
      this.driver.latest = object.sha;
      return [{ id: object.sha, treeId: commit.tree.sha }];
    } catch {
      return [];
    }
  }

  async getSnapshotTree(version) {
    const treeId = version?.treeId ?? (await this.getVersions())[0]?.treeId;
    if (treeId === undefined) return null;
    const root = { id: treeId, blobs: {}, trees: {} };
    const { tree } = await this.git("GET", `trees/${treeId}?recursive=1`);
    for (const { path, type, sha } of tree) {
      const names = path.split("/");
      const name = names.pop();
      const parent = names.reduce((at, next) => (at.trees[next] ??= { blobs: {}, trees: {} }), root);
      if (type === "blob") parent.blobs[name] = sha;
      else parent.trees[name] ??= { blobs: {}, trees: {} };
    }
    return root;
  }

  async readBlob(id) {
    const { content } = await this.git("GET", `blobs/${id}`);
    return Uint8Array.from(Buffer.from(content, "base64")).buffer;
  }

  async createBlob(bytes) {
    return { id: await this.blob(Buffer.from(bytes).toString("base64"), "base64") };
  }

  async blob(content, encoding) {
    return (await this.git("POST", "blobs", { content, encoding })).sha;
  }

  // Types of parts: 1 tree, 2 blob, 3 handle, 4 attachment.
  async write({ tree }) {
    const entries = [];
    for (const [path, part] of Object.entries(tree)) {
      const folder = part.type === 1 || (part.type === 3 && part.handleType === 1);
      const sha = part.type === 1 ? await this.write(part) : part.type === 3 ? part.handle
        : part.type === 4 ? part.id : typeof part.content === "string" ? await this.blob(part.content, "utf-8")
          : await this.blob(Buffer.from(part.content).toString("base64"), "base64");
      entries.push({ path, mode: folder ? "040000" : "100644", type: folder ? "tree" : "blob", sha });
    }
    return (await this.git("POST", "trees", { tree: entries })).sha;
  }

  async uploadSummaryWithContext(summary, { ackHandle }) {
    const tree = await this.write(summary);
    const { sha } = await this.git("POST", "commits", {
      message: "A test", tree, parents: ackHandle ? [ackHandle] : [], author: { name: "Test", email: "test@example.org" },
    });
    await this.git("PATCH", `refs/heads/${this.documentId}`, { sha, force: true });
    return sha;
  }
}

/** A document service factory and a URL resolver for Fluid's loader. `latest` is the commit that was loaded last. */
export class LeveeDriver {
  constructor(service, user) {
    this.service = service;
    this.user = user;
  }

  /** Sends requests with tokens for one document. */
  requests(documentId) {
    return async (method, path, body) => {
      const response = await fetch(this.service.url + path.replace("TENANT", this.service.tenant), {
        method, body: body && JSON.stringify(body), headers: {
          "content-type": "application/json", authorization: `Bearer ${sign(this.service, documentId, this.user)}`,
        },
      });
      const text = await response.text();
      if (!response.ok) throw new Error(`${method} ${path}: ${response.status} ${text}`);
      return JSON.parse(text);
    };
  }

  async resolve({ url }) {
    const documentId = url.slice(url.lastIndexOf("/") + 1);
    return { type: "fluid", id: documentId, url: `${this.service.url}/${this.service.tenant}/${documentId}`, tokens: {},
      endpoints: {} };
  }

  async getAbsoluteUrl(resolved, path) {
    return path ? `${resolved.url}/${path}` : resolved.url;
  }

  async createContainer(summary) {
    const id = await this.requests("__new__")("POST", "/documents/TENANT", { summary });
    return this.createDocumentService(await this.resolve({ url: `/${id}` }));
  }

  async createDocumentService(resolvedUrl) {
    const documentId = resolvedUrl.id;
    const request = this.requests(documentId);
    return Object.assign(new EventEmitter(), {
      resolvedUrl,
      connectToStorage: async () => new Storage(this, request, documentId),
      connectToDeltaStorage: async () => ({ fetchMessages: (from, to) => this.messages(request, documentId, from, to) }),
      connectToDeltaStream: (client) => Connection.open(this.service, documentId, this.user, client),
      dispose() {},
    });
  }

  /* Like Levee's driver, this includes both ends if there is a last one. */
  messages(request, documentId, from, to) {
    let next = from;
    return {
      read: async () => {
        if (to !== undefined && next >= to) return { done: true };
        const end = to === undefined ? "" : `&to=${Math.min(next + 2000, to)}`;
        const { value } = await request("GET", `/deltas/TENANT/${documentId}?from=${next}${end}`);
        if (value.length === 0) return { done: true };
        next = value.at(-1).sequenceNumber;
        return { done: false, value };
      },
    };
  }
}
