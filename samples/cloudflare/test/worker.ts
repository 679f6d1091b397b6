// The service of the sample for the contract test, with two keys, a route that deletes documents, and one that counts what
// Cloudflare bills. All objects of the local runtime share this module.
import { createService } from "thalweg/cloudflare";

const service = createService((env) => ({
    documents: env.DOCUMENTS,
    tenants: { tinylicious: ["old key", env.TENANT_KEY] },
}));
const counts = { rowsRead: 0, rowsWritten: 0, messages: 0, alarms: 0, starts: 0 };

export class Document extends service.Document {
    constructor(state, env) {
        const { sql } = state.storage;
        const exec = sql.exec.bind(sql);
        const setAlarm = state.storage.setAlarm.bind(state.storage);
        sql.exec = (...query) => {
            const cursor = exec(...query);
            const rows = cursor.toArray();
            counts.rowsRead += cursor.rowsRead;
            counts.rowsWritten += cursor.rowsWritten;
            return { toArray: () => rows };
        };
        state.storage.setAlarm = (time) => {
            counts.rowsWritten++;
            return setAlarm(time);
        };
        counts.starts++;
        super(state, env);
    }

    webSocketMessage(socket, message) {
        counts.messages++;
        super.webSocketMessage(socket, message);
    }

    alarm() {
        counts.alarms++;
        super.alarm();
    }
}

export default {
    async fetch(request, env) {
        const { pathname } = new URL(request.url);
        if (request.method === "DELETE") {
            return Response.json(await service.deleteDocument(env, "tinylicious", pathname.slice(1)));
        }
        return pathname === "/counts" ? Response.json(counts) : service.fetch(request, env);
    },
};
