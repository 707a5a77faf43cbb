import { useEffect, useRef, useState, type ReactNode } from "react"
import { useLecture } from "../../view-state/lecture.ts"
import { createScreen } from "../../tools/terminal/screens.ts"
import type { XtermScreen } from "../../tools/terminal/xterm-screen.ts"
import { useText } from "../../widgets/text.ts"
import { session } from "./shell.ts"
import { useStage } from "./stage-state.ts"

/** Before the stage's zoom. Beside the diagram, 70 columns must fit. */
const fontSizes = { wide: 15, narrow: 13.2 } as const
const phoneWidth = 700
/** xterm takes a few frames to adopt a new size. */
const resizeMillis = 150

let shared: Promise<XtermScreen> | undefined

/** Resolves once the terminal can be shown without delay. */
export const loadScreen = (label: string): Promise<XtermScreen> => (shared ??= createScreen(session, label))

export function TerminalPanel(): ReactNode {
  const t = useText()
  const place = useStage(({ terminal }) => terminal)
  const zoom = useLecture((state) => state.zoom ?? 1)
  const box = useRef<HTMLDivElement>(null)
  const [screen, setScreen] = useState<XtermScreen>()
  const label = t("lecture>stage>terminal")
  useEffect(() => void loadScreen(label).then(setScreen), [label])
  useEffect(() => {
    if (box.current) screen?.mount(box.current)
  }, [screen])
  useEffect(() => {
    const isNarrow = place === "beside" || innerWidth <= phoneWidth
    screen?.setFontSize(Math.floor(fontSizes[isNarrow ? "narrow" : "wide"] * zoom))
    const timer = setTimeout(() => screen?.redraw(), resizeMillis)
    return () => clearTimeout(timer)
  }, [screen, place, zoom])
  return (
    <section
      aria-label={label}
      className="lecture-terminal nokey"
      translate="no"
      data-lecture-terminal
      data-testid="lecture-terminal"
    >
      <div ref={box} className="size-full overflow-hidden" />
    </section>
  )
}
