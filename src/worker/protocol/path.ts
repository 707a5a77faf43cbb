import type { Path } from "../../teaching/path/contract.ts"

export type { Card, Evidence, Fact, Field } from "../../teaching/diagnosis/evidence.ts"
export { gatesBySubject, type GateName, type PathSubject } from "../../teaching/diagnosis/gates.ts"
export {
  endOf,
  focusOf,
  leadingTrack,
  type Gate,
  type GateState,
  type Path,
  type Track,
} from "../../teaching/path/contract.ts"

/** Asks how far an object has got. It is answered at once, without a replay. */
export interface PathQuery {
  readonly type: "path"
  readonly id: number
  readonly key: string
}

export interface PathFound {
  readonly type: "path"
  readonly id: number
  /** Undefined for an object that has no path. */
  readonly path: Path | undefined
}
