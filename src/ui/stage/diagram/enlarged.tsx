import { createContext, type ReactNode } from "react"
import { useDiagramView } from "../../view-state/diagram-view.ts"
import { useLecture } from "../../view-state/lecture.ts"
import { useSize } from "../../widgets/use-size.ts"

/** Presentation mode enlarges a view as if its pane had this size. */
const slide = { width: 1040, height: 560 }

export const slideZoomOf = (width: number, height: number): number =>
  Math.max(1, Math.min(width / slide.width, height / slide.height))

/** True inside `Enlarged`, where a canvas must not enlarge itself as well. */
export const IsInEnlarged = createContext(false)

/** Enlarges a view of text, tables or charts in presentation mode, by as much as a canvas enlarges itself. */
export function Enlarged({ children }: { readonly children: ReactNode }): ReactNode {
  const [width, widthRef] = useSize("clientWidth")
  const [height, heightRef] = useSize("clientHeight")
  const isPresenting = useDiagramView(({ presenting }) => presenting)
  const lectureZoom = useLecture(({ zoom }) => zoom)
  const zoom = isPresenting ? (lectureZoom ?? slideZoomOf(width, height)) : undefined
  return (
    <div ref={widthRef} className="size-full">
      <div ref={heightRef} className="size-full">
        <div className="relative size-full" style={{ zoom }}>
          <IsInEnlarged value>{children}</IsInEnlarged>
        </div>
      </div>
    </div>
  )
}
