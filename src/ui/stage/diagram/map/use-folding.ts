// The cards of a small system start open. If that cuts the map off, they close, until there may be room again.
import { useLayoutEffect, useState, type ReactNode } from "react"
import type { Layout } from "../layout/layout.ts"

/** A pane that has grown by more than this may have room for open cards. */
const growthMax = 60

export interface Folding {
  readonly isFolded: boolean
  readonly onLayout: (layout: Layout, canFold: boolean) => void
}

export function useFolding(workloadCount: number): Folding {
  const [cut, setCut] = useState<{ readonly workloadCount: number; readonly paneHeight: number }>()
  const isFolded = cut?.workloadCount === workloadCount
  return {
    isFolded,
    onLayout({ fits, paneHeight }, canFold) {
      if (isFolded && paneHeight > cut.paneHeight + growthMax) setCut(undefined)
      else if (!isFolded && canFold && !fits) setCut({ workloadCount, paneHeight })
    },
  }
}

/** Reports a layout before it is painted. */
export function LayoutReport({ report }: { readonly report: () => void }): ReactNode {
  useLayoutEffect(report)
  return null
}
