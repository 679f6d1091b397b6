declare module "jsdom" {
    export class JSDOM {
        constructor(html: string, options: { pretendToBeVisual: boolean; url: string });
        readonly window: Record<string, unknown>;
    }
}
