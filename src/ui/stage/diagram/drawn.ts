// The cards that the diagram has drawn. The narrator and the Outline read them, so they tell of nothing else.
import { useEffect } from "react"
import { createStore } from "zustand/vanilla"
import type { Target } from "./arrow-keys.ts"
import type { Box } from "./layout/sheet.ts"
import type { Point } from "../../widgets/rect.ts"

/** Items that are painted on a canvas. The hovered, focused or selected one gets a transparent card. */
export interface Painted {
  readonly targets: () => readonly Target[]
  readonly at: (point: Point) => string | undefined
  readonly boxOf: (id: string) => Box | undefined
}

export interface Drawn {
  /** In reading order. Empty in a view without cards. */
  readonly boxes: readonly Box[]
  /** The Pods of a large cluster. */
  readonly painted: Painted | undefined
  /** What the picture as a whole says, such as the cause of a failure. */
  readonly summary?: string | undefined
}

const nothing: Drawn = { boxes: [], painted: undefined, summary: undefined }

export const drawn = createStore<Drawn>()(() => nothing)

/** Publishes a canvas's cards while it is mounted. Without `boxes`, it publishes nothing. */
export function usePublishDrawn({
  boxes,
  painted,
  summary,
}: Omit<Drawn, "boxes"> & { readonly boxes: readonly Box[] | undefined }): void {
  useEffect(() => {
    if (boxes) drawn.setState({ boxes, painted, summary })
  }, [boxes, painted, summary])
  const isPublishing = boxes !== undefined
  useEffect(() => (isPublishing ? () => drawn.setState(nothing) : undefined), [isPublishing])
}

/** Whether a box is a card with an accessible name, rather than a group or a label. */
export const isCard = ({ description, subject }: Box): boolean => description !== undefined && subject === undefined
