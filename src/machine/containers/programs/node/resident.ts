import type { Resident } from "../../../terminal/resident.ts"
import { loadNode } from "./node.on-demand.ts"
import type { Host, Nodes } from "./state.ts"

/** Node.js, whose code is loaded when a shell first runs it. */
export const node: Resident<Nodes, Host> = {
  initial: () => loadNode().initial(),
  start: (...args) => loadNode().start(...args),
  handle: (...args) => loadNode().handle(...args),
  signal: (...args) => loadNode().signal(...args),
  resume: (...args) => loadNode().resume(...args),
  drop: (...args) => loadNode().drop(...args),
}
