// The cards of a small system start open. If that cuts the map off, they close, until there may be room again.
import { useLayoutEffect, useState, type ReactNode } from "react"
import { growthMax, type Layout } from "../layout/layout.ts"
import type { Size } from "../../../widgets/rect.ts"

export interface Closing {
  readonly startsClosed: boolean
  readonly onLayout: (layout: Layout, canClose: boolean) => void
}

/** `podCount` is how many Pods the workloads want. */
export function useClosing(podCount: number): Closing {
  const [cut, setCut] = useState<{ readonly podCount: number; readonly pane: Size }>()
  const startsClosed = cut !== undefined && podCount >= cut.podCount
  return {
    startsClosed,
    onLayout({ fits, pane }, canClose) {
      const hasGrown = cut && Math.max(pane.width - cut.pane.width, pane.height - cut.pane.height) > growthMax
      if (startsClosed && hasGrown) setCut(undefined)
      else if (!startsClosed && canClose && !fits) setCut({ podCount, pane })
    },
  }
}

/** Reports a layout before it is painted. */
export function LayoutReport({ report }: { readonly report: () => void }): ReactNode {
  useLayoutEffect(report)
  return null
}
