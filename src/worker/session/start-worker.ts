/** Starts an engine worker. */
export const startWorker = (): Worker => new Worker(new URL("./engine.worker.ts", import.meta.url), { type: "module" })
