/** The spacing and text sizes at one level of detail, in pixels. */
export interface Density {
  /** From 0, the most detail, to 4. Cards leave out optional text at the higher levels. */
  readonly level: number
  /** Around the whole view. */
  readonly margin: number
  /** Between rows and groups. */
  readonly gap: number
  /** Between the cards of a group. */
  readonly cardGap: number
  /** Inside a card, including its border. */
  readonly padX: number
  readonly padY: number
  readonly body: number
  readonly small: number
}

export const level = { spacious: 0, snug: 1, tight: 2, dense: 3, packed: 4 } as const

/** No text on a card is smaller, so a card needs no other size when a lesson names it. */
export const textSizeMin = 13

/** A view drops detail in these steps until it fits its pane. */
export const densities: readonly [Density, ...Density[]] = [
  { level: level.spacious, margin: 16, gap: 16, cardGap: 8, padX: 11, padY: 8, body: 14, small: textSizeMin },
  { level: level.snug, margin: 12, gap: 12, cardGap: 6, padX: 9, padY: 5, body: 13, small: textSizeMin },
  { level: level.tight, margin: 12, gap: 10, cardGap: 5, padX: 8, padY: 4, body: 13, small: textSizeMin },
  { level: level.dense, margin: 10, gap: 8, cardGap: 4, padX: 7, padY: 3, body: 13, small: textSizeMin },
  { level: level.packed, margin: 8, gap: 8, cardGap: 4, padX: 5, padY: 3, body: 13, small: textSizeMin },
]

/** What a view leaves out when its lowest level of detail does not fit. Each step includes those before it. */
export const fold = {
  none: 0,
  /** The registry, the cloud, ReplicaSets and other cards that are not the subject. */
  extras: 1,
  /** Pods become slots. */
  pods: 2,
  /** Healthy workloads, and the control plane. */
  controllers: 3,
  /** Pods become slots although facts were asked for. One Pod of each workload still shows those. */
  facts: 4,
  /** The nodes go, or stand below each other, so that each Pod's card has a whole line. */
  nodes: 5,
  /** The Services that no request passes, and all facts. */
  services: 6,
} as const

/** A level of detail, and how much the whole view is enlarged. */
export interface Scale {
  readonly level: number
  readonly zoom: number
  readonly fold?: number | undefined
}

/** From the most generous to the most compact. A view takes the first at which it fits. */
export const scales: readonly Scale[] = [
  { level: level.spacious, zoom: 1.5 },
  { level: level.spacious, zoom: 1.3 },
  { level: level.spacious, zoom: 1.15 },
  { level: level.snug, zoom: 1.3 },
  { level: level.snug, zoom: 1.15 },
  { level: level.spacious, zoom: 1 },
  { level: level.snug, zoom: 1 },
  { level: level.tight, zoom: 1.3 },
  { level: level.tight, zoom: 1.15 },
  { level: level.tight, zoom: 1 },
  { level: level.dense, zoom: 1 },
  { level: level.packed, zoom: 1 },
]

/** For a view that can fold. */
export const foldingScales: readonly Scale[] = [
  ...scales,
  ...[fold.extras, fold.pods, fold.controllers, fold.facts, fold.nodes, fold.services].map((each) => ({
    level: level.packed,
    zoom: 1,
    fold: each,
  })),
]
