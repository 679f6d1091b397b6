// The compiled service behind `ThalwegClient.inMemory()`. Not part of the API.

export function startService(
    schedule: (millis: number, task: () => void) => () => void,
): (request: string, reply: (succeeded: boolean, json: string) => void) => void;
