import type { ApiObject } from "../../../core/api/meta.ts"
import type { GraphEdge, GraphObject, Role } from "../../protocol/diagram.ts"
import type { ResourceView } from "../../protocol/protocol.ts"
import type { ObjectIndex } from "./object-index.ts"

/** A reference from one object to another, which may not exist. */
export interface Reference {
  readonly key: string
  readonly type: GraphEdge["type"]
  readonly inactive?: boolean
  /** The arrow points at the referring object, as from a Gateway to its routes. */
  readonly reversed?: boolean
}

/**
 * The content of an object's box and its edges. Edges from owners are added for every kind. `problem` is for a symptom
 * that has no diagnosis, and the words of a cause replace it.
 */
export interface Description extends Partial<
  Pick<
    GraphObject,
    | "look"
    | "count"
    | "wanted"
    | "detail"
    | "placement"
    | "problem"
    | "revision"
    | "pod"
    | "address"
    | "facts"
    | "gauges"
    | "load"
    | "requested"
    | "isExposed"
    | "hasLocalPolicy"
  >
> {
  readonly status: GraphObject["status"]
  readonly references?: readonly Reference[]
}

/** How one kind appears in the diagram. Add a file to `kinds/` and list it in `kinds/index.ts`. */
export interface GraphKind<T extends ApiObject = ApiObject> {
  readonly kind: string
  /** The first segment of its objects' keys. */
  readonly plural: string
  readonly role: Role
  /** Returns undefined to leave the object out. */
  describe(object: T, index: ObjectIndex, view: ResourceView): Description | undefined
}
