// What changed between two moments, as the page shows it.
import type { Micros } from "../../core/base/time.ts"
import type { Look } from "../cluster/pod-look.ts"

export interface DiffLine {
  /** "…" stands for lines that are left out. */
  readonly sign: " " | "+" | "-" | "…"
  readonly text: string
}

/** The changed lines of one field or file. */
export interface Excerpt {
  /** The field's or the file's path. Empty if there is only one part. */
  readonly heading: string
  readonly lines: readonly DiffLine[]
}

export type ChangeVerb = "created" | "changed" | "deleted"

/** A field manager, and the time of its latest write in whole seconds. Scaling records no time. */
export interface Writer {
  readonly manager: string
  readonly at?: Micros
}

/** What one writer changed in an object. */
export interface ObjectChange {
  readonly type: "object"
  readonly key: string
  readonly kind: string
  /** With its namespace, if it has one: "shop/web". */
  readonly name: string
  readonly verb: ChangeVerb
  readonly writer?: Writer
  readonly excerpts: readonly Excerpt[]
}

export interface FileChange {
  readonly type: "file"
  readonly machine: string
  readonly path: string
  readonly verb: ChangeVerb
  readonly excerpts: readonly Excerpt[]
}

export interface CommitChange {
  readonly type: "commit"
  readonly repository: string
  /** The first seven digits. */
  readonly id: string
  readonly subject: string
  readonly author: string
  readonly at: Micros
  /** Undefined if the user has not looked at it. */
  readonly excerpts: readonly Excerpt[] | undefined
  /** The objects to which Argo CD applied it, such as "Deployment shop/web". */
  readonly appliedTo?: readonly string[]
}

export type Change = ObjectChange | FileChange | CommitChange

/** A Pod, Node, Service, machine or process whose status differs. Without one, it did not exist at that time. */
export interface StatusChange {
  readonly key: string
  readonly before: string | undefined
  readonly after: string | undefined
  readonly look: Look | undefined
}
