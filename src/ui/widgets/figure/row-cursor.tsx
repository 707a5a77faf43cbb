import { useEffect, useRef, type ReactNode } from "react"
import { ReadoutBox, type Anchor } from "./readout-box.tsx"

/** The place of a row in its chart. */
export interface RowBox {
  readonly top: number
  readonly height: number
}

interface Props {
  readonly x: number
  readonly box: RowBox
  readonly time: string
  readonly hint?: string | undefined
  /** The row's name, and then what it shows at that time. */
  readonly lines: readonly string[]
}

/** The keyboard's place in a row, with its readout. */
export function RowCursor({ x, box, time, hint, lines }: Props): ReactNode {
  const line = useRef<HTMLDivElement>(null)
  useEffect(() => {
    line.current?.scrollIntoView({ block: "nearest" })
  }, [box.top])
  const anchor = (): Anchor | undefined => line.current?.getBoundingClientRect()
  return (
    <>
      <div ref={line} className="absolute -ml-px w-0.5 scroll-my-8 bg-accent" style={{ ...box, left: x }} />
      <ReadoutBox anchor={anchor} time={time} hint={hint}>
        {lines.map((text, i) => (
          <p key={i} className="wrap-anywhere nth-2:font-medium">
            {text}
          </p>
        ))}
      </ReadoutBox>
    </>
  )
}
