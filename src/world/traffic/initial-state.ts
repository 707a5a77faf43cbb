import { textAt } from "../../core/base/json-path.ts"
import { isObject, type Json } from "../../core/base/json.ts"
import type { Context } from "../../core/sim/types.ts"
import type { TrafficState } from "./types.ts"
import { emptyDnsCache } from "./dns-cache.ts"

/**
 * The initial state of the client that sends simulated user requests. It sends nothing until it gets a "traffic/start"
 * input.
 */
export const initialTrafficState = (_: Context, config: Json): TrafficState => ({
  address: textAt(isObject(config) ? config : {}, "address"),
  arrivals: isObject(config) && config["arrivals"] === "random" ? "random" : "even",
  names: emptyDnsCache(),
  flows: {},
  running: Object.freeze({}),
})
