import { useMemo, type ReactNode } from "react"
import { ViewportPortal } from "reactflow"
import type { PodDetail } from "../../../../worker/protocol/diagram.ts"
import { useSettings } from "../../../view-state/settings.ts"
import { useText } from "../../../widgets/text.ts"
import { Canvas } from "../canvas/canvas.tsx"
import { Chooser } from "../canvas/chooser.tsx"
import { useAppearances } from "../cards/appearance.ts"
import { Empty } from "../empty.tsx"
import type { Rect } from "../../../widgets/rect.ts"
import { hasOwnFault } from "../faulty-parts.ts"
import { factText, useGraph, useScene } from "../scene.ts"
import { chooserId, linuxSwitchId, podSubject } from "./layout.ts"
import { chooseDisplay, useDisplay } from "../direction.ts"
import { useHighlight } from "../highlight.ts"

/** The inside of the selected Pod. */
export function PodView(): ReactNode {
  const t = useText()
  const detail = useScene(({ diagram }) => diagram.pod)
  const [named = ""] = useHighlight(({ on }) => on)
  const isSelected = useSettings(({ selection }) => selection === named)
  const exists = useGraph().objects.some(({ key }) => key === named)
  if (detail === undefined) return null
  // Another Pod in its place would be taken for the one that the lesson names.
  if (isSelected && named.startsWith("pods/") && !exists && detail?.object.key !== named)
    return <Empty text={t("views>pod>absent", { name: named.slice(named.lastIndexOf("/") + 1) })} />
  return detail === null ? <Empty text={t("views>pod>empty")} /> : <Pod detail={detail} />
}

function Pod({ detail }: { readonly detail: PodDetail }): ReactNode {
  const t = useText()
  const graph = useGraph()
  const appearances = useAppearances(graph)
  const { key } = detail.object
  const { facts } = useDisplay()
  const showsLinux = facts.includes("processes")
  const setShowsLinux = (isOn: boolean): void =>
    chooseDisplay({ facts: isOn ? [...facts, "processes"] : facts.filter((fact) => fact !== "processes") })
  const subject = useMemo(() => {
    const selecting = graph.edges.filter(({ type, to }) => type === "selects" && to === key)
    const services = selecting.flatMap(({ from }) => appearances.get(from)?.object.name ?? [])
    const broken = graph.objects.find(
      (each) => each.role === "service" && each.workload === detail.object.workload && hasOwnFault(each, graph),
    )
    const serviceFault = broken && `${broken.kind} ${broken.name}: ${factText(t, broken.problem)}`
    return podSubject({ detail, appearance: appearances.get(key), services, serviceFault, showsLinux })
  }, [t, detail, key, graph, appearances, showsLinux])
  const choices = new Set([...graph.objects.filter(({ role }) => role === "pod").map((pod) => pod.key), key])
  return (
    <Canvas subject={subject}>
      {({ rects }) => (
        <>
          <Chooser rect={rects.get(chooserId)} label={t("views>pod>choose")} chosen={key} choices={[...choices]} />
          <LinuxSwitch rect={rects.get(linuxSwitchId)} isOn={showsLinux} onChange={setShowsLinux} />
        </>
      )}
    </Canvas>
  )
}

interface LinuxSwitchProps {
  readonly rect: Rect | undefined
  readonly isOn: boolean
  readonly onChange: (isOn: boolean) => void
}

function LinuxSwitch({ rect, isOn, onChange }: LinuxSwitchProps): ReactNode {
  const t = useText()
  return (
    <ViewportPortal>
      <label
        data-no-export
        className="nopan pointer-events-auto absolute z-5 flex items-center gap-1.5 text-small"
        style={{ left: rect?.x, top: rect?.y, width: rect?.width, height: rect?.height }}
      >
        <input type="checkbox" checked={isOn} onChange={(event) => onChange(event.currentTarget.checked)} />
        {t("views>pod>linux>show")}
      </label>
    </ViewportPortal>
  )
}
