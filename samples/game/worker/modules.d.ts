declare module "*.html" {
    const text: string;
    export default text;
}

/** LoopModule.java, compiled by TeaVM. */
declare module "compiled-loop" {
    /** Returns a function that plays one tick, and returns whether the game goes on. See Room.java. */
    export function createLoop(room: {
        moves(): string;
        show(world: string): void;
        addPoints(player: string, points: number): void;
    }): () => boolean;
}
