import { late } from "../late.tsx"

/** The Traffic tab and its chart library, loaded on demand. */
export const TrafficTab = late(async () => (await import("./traffic.tsx")).Traffic, { waiting: "traffic>loading" })
