/** A binding to a class of Durable Objects. */
export interface DocumentNamespace {
    getByName(name: string): {
        fetch(request: Request): Promise<Response>;
    };
}
/** A hibernating WebSocket, or one end of a pair. */
export interface WorkerSocket extends WebSocket {
    accept(): void;
    serializeAttachment(value: unknown): void;
    deserializeAttachment(): unknown;
}
/** `DurableObjectState`. */
export interface ObjectState {
    storage: {
        sql: {
            exec(query: string, ...values: unknown[]): {
                toArray(): Record<string, unknown>[];
            };
        };
        transactionSync<T>(work: () => T): T;
        setAlarm(time: number): Promise<void>;
    };
    acceptWebSocket(socket: WorkerSocket): void;
    getWebSockets(): WorkerSocket[];
    setWebSocketAutoResponse(pair: object): void;
    getWebSocketAutoResponseTimestamp(socket: WorkerSocket): Date | null;
}
/** Returns the server's end of a new WebSocket, and the response that gives the client the other one. */
export declare function upgrade(): [WorkerSocket, Response];
/** Lets the runtime answer a message without waking the object. */
export declare function answerAlways(state: ObjectState, request: string, response: string): void;
