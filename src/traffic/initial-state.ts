import { textAt } from "../base/json-path.ts"
import { isObject, type Json } from "../base/json.ts"
import type { Context } from "../sim/types.ts"
import type { TrafficState } from "./types.ts"
import { emptyDnsCache } from "./dns-cache.ts"

/** The initial state of a traffic client, with no flows. */
export const initialTrafficState = (_: Context, config: Json): TrafficState => ({
  address: textAt(isObject(config) ? config : {}, "address"),
  names: emptyDnsCache(),
  flows: {},
  running: Object.freeze({}),
})
