import { useStore } from "reactflow"
import { useShallow } from "zustand/react/shallow"
import { litIn, useLit } from "../lit.ts"
import { usePlacement } from "../placement.ts"
import { Spotlight } from "../spotlight.tsx"
import { Wish } from "../suggested-action.tsx"
import { usePicture } from "./picture.ts"

/** A lesson's spotlight and prompt, placed over the zoomable overview. */
export function LessonPointers() {
  const on = useLit((state) => state.on)
  const [x, y, zoom] = useStore(({ transform }) => transform)
  const pane = useStore(useShallow(({ width, height }) => ({ width, height })))
  const { layout, places } = usePicture()
  // Pods come and go without a new layout.
  usePlacement(({ changes }) => changes)
  const rects = litIn(on, layout, places).map((rect) => ({
    x: rect.x * zoom + x,
    y: rect.y * zoom + y,
    width: rect.width * zoom,
    height: rect.height * zoom,
  }))
  return (
    <>
      <Spotlight rects={rects} />
      <Wish target={rects[0]} others={[]} pane={pane} />
    </>
  )
}
