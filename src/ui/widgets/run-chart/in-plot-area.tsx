import type { ReactNode } from "react"

interface Props {
  /** From `outlineOf`. */
  readonly outline: string
  readonly children: ReactNode
}

/** A layer over a chart, of which only what lies in the plot area is seen. */
export const InPlotArea = ({ outline, children }: Props): ReactNode => (
  <div className="pointer-events-none absolute inset-0" style={{ clipPath: `path("${outline}")` }}>
    {children}
  </div>
)
