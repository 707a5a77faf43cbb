// What a card contains, as plain data. `typeset.ts` breaks it into lines, and `canvas/span.tsx` draws it.
import type { Micros } from "../../../../core/base/time.ts"
import type { Look } from "../../../../worker/protocol/diagram.ts"
import type { Seen } from "../../../../worker/protocol/knowledge.ts"

/** A "reference" is a muted name. `typeset.ts` lists those that are bold or medium. */
export type Tone =
  | "name"
  | "problemName"
  | "recededName"
  | "label"
  | "plain"
  | "muted"
  | "reference"
  | "problem"
  | "affected"
  | "link"

export type IconName =
  | "pod"
  | "placeholder"
  | "container"
  | "network"
  | "disk"
  | "key"
  | "warning"
  | "refused"
  | "variable"
  | "file"
  | "up"
  | "down"
  | "etcd"
  | "server"
  | "controller"
  | "scheduler"
  | "process"
  | "laptop"
  | "terminal"
  | "tunnel"
  | "registry"
  | "load-balancer"
  | "users"
  | "cloud"
  | "internet"
  | "off"
  | "frozen"
  | "partitioned"

export interface TextSpan {
  readonly type: "text"
  readonly text: string
  /** A muted continuation, such as the generated part of a Pod's name. */
  readonly rest?: string | undefined
  readonly tone: Tone
  readonly size: number
  readonly widthMin?: number
  /** Draws etcd's current revision in place of the text's number, so that a write needs no new layout. */
  readonly showsRevision?: boolean
}

export interface BadgeSpan {
  readonly type: "badge"
  readonly text: string
  readonly tone: "new" | "quiet" | "flag" | "fault"
  readonly icon?: IconName | undefined
}

export interface BarPart {
  readonly amount: number
  /** Without one, the part is grey. */
  readonly colour?: string | undefined
  /** Drawn as an outline: it was asked for, and does not fit. */
  readonly isRefused?: boolean
}

/** Amounts side by side on a track. It takes the spare width of its phrase. */
export interface BarSpan {
  readonly type: "bar"
  readonly parts: readonly BarPart[]
  /** The amount that its whole width stands for. */
  readonly scale: number
  /** Where the track ends, if before `scale`. */
  readonly capacity?: number
  /** Where a line crosses the track. */
  readonly mark?: number | undefined
  /** The same in words. */
  readonly hint: string
}

/** The Pods of a controller, and the places that it still has to fill. */
export interface SlotsSpan {
  readonly type: "slots"
  readonly slots: readonly {
    readonly state: "ready" | "starting" | "failed" | "empty"
    readonly colour?: string | undefined
  }[]
  readonly wanted: number
  /** From the left edge of one slot to that of the next. */
  readonly pitch: number
  readonly height: number
}

/** A count of a source's requests. It follows them by itself, so that they need no new layout. */
export interface TallySpan {
  readonly type: "tally"
  readonly source: string
  readonly outcome: "served" | "lost"
  readonly width: number
  readonly size: number
}

export type Span =
  | SlotsSpan
  | TallySpan
  | TextSpan
  | BadgeSpan
  | {
      readonly type: "icon"
      readonly icon: IconName
      readonly size: number
      readonly tone: "identity" | "muted" | "problem"
    }
  | { readonly type: "status"; readonly look: Look }
  | BarSpan
  | { readonly type: "steps"; readonly step: number; readonly steps: number }
  /** These follow the clock by themselves, so that time passes without a new layout. */
  | {
      readonly type: "countdown"
      readonly until: Micros
      readonly graceSeconds: number
      readonly wording: "kill" | "left" | "bare"
      readonly width: number
    }
  | { readonly type: "silence"; readonly node: string; readonly width: number }
  | {
      readonly type: "probe"
      readonly id: string
      readonly results: readonly ("passed" | "failed" | "open")[]
      readonly isFailing: boolean
    }
  | { readonly type: "ring"; readonly node: string; readonly size: number }
  | { readonly type: "heartbeat"; readonly node: string; readonly width: number; readonly size: number }
  | { readonly type: "seen"; readonly seen: Seen; readonly width: number }
  /** A button that adds a node to the zone. It shows while the pointer is over the card. */
  | { readonly type: "add-node"; readonly zone: string }
  | { readonly type: "log-entry"; readonly index: string; readonly state: "absent" | "appended" | "committed" }

/** Spans that stay on one line, unless they are wider than the card. */
export interface Phrase {
  readonly spans: readonly Span[]
  /** "end": pushed to the right. "fill": takes a share of the line's spare width. */
  readonly align?: "end" | "fill" | undefined
  /** Lets a wire start at this phrase. */
  readonly anchor?: string | undefined
  readonly testId?: string | undefined
}

/** Phrases that wrap like words. Each row starts a new line. */
export type Row = readonly Phrase[]

export type Frame = "none" | "card" | "quiet" | "group" | "tray" | "pod" | "pill" | "port"
export type Mark =
  | "identity"
  | "tint"
  | "problem"
  | "cause"
  | "suspect"
  | "affected"
  | "alert"
  | "dashed"
  | "strong"
  | "leader"
  | "stale"

/** A card before it has a size and a place. */
export interface Card {
  readonly id: string
  readonly rows: readonly Row[]
  /** An icon to the left of all rows. */
  readonly lead?: Span | undefined
  readonly frame: Frame
  readonly marks?: readonly Mark[] | undefined
  /** The colour of its version. */
  readonly colour?: string | undefined
  /** Has almost no padding above and below. */
  readonly isFlat?: boolean | undefined
  readonly isCentred?: boolean | undefined
  /** It lies across the frames of groups. */
  readonly isOverlay?: boolean | undefined
  /** The accessible name. A card without one is a label, which takes no focus or clicks. */
  readonly description?: string | undefined
  /** What a click selects, if not `id`. Such a card has no menu. */
  readonly selects?: string | undefined
  /** Whether it can be opened in place, or is the heading of an open card. "onClick": a click opens it, and selects nothing. */
  readonly disclosure?: "closed" | "onClick" | "open" | undefined
  /** For the search, and for marking the cards of a workload that is pointed at. */
  readonly object?: { readonly name: string; readonly workload: string; readonly look: Look | "none" } | undefined
}

type Optional<T> = T | false | undefined | ""

export const present = <T>(...items: readonly Optional<T>[]): readonly T[] => items.filter(Boolean) as readonly T[]

export const text = (content: string, tone: Tone, size: number): TextSpan | undefined =>
  content === "" ? undefined : { type: "text", text: content, tone, size }

export const status = (look: Look | "none"): Span | undefined =>
  look === "none" ? undefined : { type: "status", look }

export const icon = (name: IconName, size: number, tone: "identity" | "muted" | "problem" = "muted"): Span => ({
  type: "icon",
  icon: name,
  size,
  tone,
})

export const badge = (content: string, tone: BadgeSpan["tone"], name?: IconName): BadgeSpan => ({
  type: "badge",
  text: content,
  tone,
  icon: name,
})

export const phrase = (...spans: readonly Optional<Span>[]): Phrase => ({ spans: present(...spans) })

export const atEnd = (content: Phrase): Phrase => ({ ...content, align: "end" })

/** A row without its absent and empty phrases. */
export const row = (...phrases: readonly Optional<Phrase>[]): Row =>
  present(...phrases).filter(({ spans }) => spans.length > 0)
