import { instant } from "../../core/base/instant.ts"
import type { Startup } from "../../machine/config/startup.ts"

/** The environment of a component in which every path holds the same text. */
export const startupWithFile = (text: string): Startup => ({
  argv: [],
  env: {},
  now: instant(0),
  hostName: "control-plane",
  address: "10.0.0.10",
  resolve: (host) => host,
  read: () => text,
  log: () => undefined,
})
