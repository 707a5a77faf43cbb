import { lazyComponent } from "../../widgets/lazy.tsx"

/** The Traffic tab and its chart library, loaded on demand. */
export const TrafficTab = lazyComponent(async () => (await import("./traffic.tsx")).Traffic, {
  placeholder: "traffic>loading",
})
