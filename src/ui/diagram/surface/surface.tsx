import { use, useEffect, useLayoutEffect, useRef, useState, type ReactNode } from "react"
import { setSelection, useSettings } from "../../state/settings.ts"
import { useLit } from "../lit.ts"
import { useDiagramView } from "../view.ts"
import { fitDensity } from "./density.ts"
import { keepTabStop, onCardKey } from "./keyboard.ts"
import { LessonPointers } from "./lesson-pointers.tsx"
import { measure, noGeometry, type Geometry } from "./measure.ts"
import { OtherBranchContext } from "./scene.ts"

interface Props {
  /** When this changes, the content has changed enough to try more detail again. */
  readonly contentKey: string | number
  readonly className: string
  /** Draws wires and messages over the measured boxes. */
  readonly overlay?: (geometry: Geometry) => ReactNode
  readonly children: ReactNode
}

/** Presentation mode enlarges a view as if its pane had this size. */
const slide = { width: 1040, height: 560 }

/** After the boxes have stood still for this long, detail that fits again returns. */
const settleMillis = 4_000

/** A lower pane opens scrolled to the view's `data-main` element. */
const stripHeight = 160

/** The scrolling pane of a view. CSS lays the cards out; the surface picks a density, measures them and handles keys. */
export function Surface({ contentKey, className, overlay, children }: Props) {
  const pane = useRef<HTMLDivElement>(null)
  const content = useRef<HTMLDivElement>(null)
  const fitted = useRef("")
  const isReadOnly = use(OtherBranchContext)
  const [size, setSize] = useState({ width: 0, height: 0 })
  const [geometry, setGeometry] = useState(noGeometry)
  const enlargement = Math.max(1, Math.min(size.width / slide.width, size.height / slide.height))
  const zoom = useDiagramView((state) => state.zoom * (state.presenting ? enlargement : 1))

  useLayoutEffect(() => {
    const [outer, inner] = [pane.current, content.current]
    if (!outer || !inner) return undefined
    const observer = new ResizeObserver(() => setSize({ width: outer.offsetWidth, height: outer.offsetHeight }))
    for (const element of [outer, inner, ...inner.querySelectorAll("[data-resizes]")]) observer.observe(element)
    return () => observer.disconnect()
  }, [contentKey])

  useEffect(() => {
    const measureAgain = (): void => setSize((same) => ({ ...same }))
    document.fonts.addEventListener("loadingdone", measureAgain)
    return () => document.fonts.removeEventListener("loadingdone", measureAgain)
  }, [])

  useLayoutEffect(() => {
    const [outer, inner] = [pane.current, content.current]
    if (!outer || !inner) return
    const key = [contentKey, size.width, size.height, zoom, document.fonts.status].join()
    fitDensity(outer, key !== fitted.current)
    fitted.current = key
    setGeometry((before) => measure(inner, before))
  }, [children, contentKey, size, zoom])

  useEffect(() => {
    const timer = setTimeout(() => {
      fitted.current = ""
      setSize((same) => ({ ...same }))
    }, settleMillis)
    return () => clearTimeout(timer)
  }, [geometry])

  const isStrip = size.height > 0 && size.height < stripHeight
  useEffect(() => {
    const main = content.current?.querySelector<HTMLElement>("[data-main]")
    if (isStrip && main) pane.current?.scrollTo({ top: main.offsetTop - 2 })
  }, [isStrip])

  const selection = useSettings((state) => state.selection)
  const spotlit = useLit(({ on }) => on[0])
  useEffect(() => void (content.current && keepTabStop(content.current)), [geometry])
  useEffect(() => void (content.current && keepTabStop(content.current, selection)), [selection])
  useEffect(() => void (content.current && keepTabStop(content.current, spotlit)), [spotlit])

  return (
    <div
      ref={pane}
      role="presentation"
      // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- a read-only view still scrolls by keyboard
      tabIndex={isReadOnly ? 0 : undefined}
      className="flex size-full flex-col overflow-auto outline-offset-[-2px] [scrollbar-width:thin]"
      data-testid="surface"
      onKeyDown={onCardKey}
      onClick={({ target }) => (target === pane.current || target === content.current) && setSelection(undefined)}
    >
      <div
        ref={content}
        data-export
        className={`relative mx-auto w-full shrink-0 p-4 normal-nums snug:p-2.5 tight:p-1.5 tight:text-small dense:text-tiny ${className}`}
        style={{ zoom }}
      >
        {children}
        {/* Clipped, so that an overlay of the previous size cannot make the content look too large. */}
        <div className="pointer-events-none absolute inset-0 overflow-clip">
          {overlay?.(geometry)}
          {!isReadOnly && <LessonPointers geometry={geometry} pane={pane} zoom={zoom} />}
        </div>
      </div>
    </div>
  )
}
