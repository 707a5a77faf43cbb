import { useEffect, type RefObject } from "react"
import { useWorld } from "../../engine/world.ts"
import { useLit } from "../lit.ts"
import { Spotlight } from "../spotlight.tsx"
import { Wish } from "../suggested-action.tsx"
import type { Geometry } from "./measure.ts"
import { meets } from "../rect.ts"

interface Props {
  readonly geometry: Geometry
  readonly pane: RefObject<HTMLElement | null>
  readonly zoom: number
}

/** A lesson's spotlight and prompt, scrolled into view. */
export function LessonPointers({ geometry, pane, zoom }: Props) {
  const on = useLit((state) => state.on)
  const hosts = useWorld((state) => state.hosts)
  const boxes = [...geometry.boxes]
  const rects = on.flatMap((key) =>
    boxes.flatMap(([id, rect]) => {
      // A plural such as "services" stands for all of that kind. A static Pod is drawn as its component.
      const isOfKind = key === "nodes" ? hosts.get(id)?.role === "worker" : !hosts.has(key) && id.startsWith(`${key}/`)
      const isComponent = key === `pods/kube-system/${id.split("/").toReversed().join("-")}`
      return id === key || `nodes/${id}` === key || isOfKind || isComponent ? [rect] : []
    }),
  )
  const [target] = rects
  const top = target && target.y * zoom
  useEffect(() => {
    const element = pane.current
    if (!element || top === undefined) return
    // Not scrollIntoView, which would also scroll the page around an embed.
    if (top < element.scrollTop || top > element.scrollTop + element.clientHeight - 40)
      element.scrollTo({ top: top - element.clientHeight / 2 })
  }, [pane, top])
  const others = boxes.flatMap(([, rect]) => (target && meets(rect, target) ? [] : [rect]))
  return (
    <>
      <Spotlight rects={rects} />
      <Wish target={target} others={others} pane={geometry} />
    </>
  )
}
