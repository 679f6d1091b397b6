declare module "ws" {
    export const WebSocket: new (url: string) => { send(data: unknown): void };
}
