declare module "ws" {
    export class WebSocket {
        static readonly OPEN: number;
        constructor(url: string, options?: { perMessageDeflate: boolean });
        readonly readyState: number;
        send(data: string): void;
        emit(event: string, ...details: unknown[]): boolean;
    }
}
