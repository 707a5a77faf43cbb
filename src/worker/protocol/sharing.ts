// What is made for other people: a link, a file, or the text of an image.
import type { JsonObject } from "../../core/base/json.ts"
import type { OutcomeDifference } from "../../world/cluster/outcomes.ts"
import type { Saved } from "./time.ts"

/** Requests a link to the current time, including the page's view settings and the moments. It cancels an earlier one. */
export interface ShareRequest {
  readonly type: "share"
  readonly id?: number
  readonly view: JsonObject
  readonly withoutNotes?: boolean
  readonly keepsSecrets?: boolean
  readonly compared?: number | undefined
}

/** What the secret filter has done. Each name is a source of values, such as "Secret db" or "DB_PASSWORD". */
export interface FilteredSecrets {
  readonly replaced: readonly string[]
  /** Those of a lesson or a scenario, which are shared as they are. */
  readonly authors: readonly string[]
  /** How the copy turns out differently. Undefined if it could not be replayed. */
  readonly differences: readonly OutcomeDifference[] | undefined
}

export interface Shared {
  readonly type: "shared"
  readonly id?: number | undefined
  /** The URL fragment, or else why none can be created. */
  readonly link?: string
  readonly refused?: string
  /** The recording with all its branches. */
  readonly file?: Saved
  /** Absent if the request keeps them. */
  readonly secrets?: FilteredSecrets
}

/** Requests the pieces of text of an image, in reading order, with dots for the characters of private values. */
export interface MaskRequest {
  readonly type: "mask"
  readonly id: number
  readonly texts: readonly string[]
}

export interface Masked {
  readonly type: "masked"
  readonly id: number
  readonly texts: readonly string[]
}
