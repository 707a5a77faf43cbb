import { useMemo, useState, type ReactNode } from "react"
import { ViewportPortal } from "reactflow"
import type { PodDetail } from "../../../worker/protocol/diagram.ts"
import { settings } from "../../state/settings.ts"
import { useText } from "../../text.ts"
import { Canvas } from "../canvas/canvas.tsx"
import { useAppearances } from "../cards/appearance.ts"
import { Empty } from "../empty.tsx"
import type { Rect } from "../rect.ts"
import { useGraph, useScene } from "../scene.ts"
import { chooserId, linuxSwitchId, podSubject } from "./layout.ts"

/** The inside of the selected Pod. */
export function PodView(): ReactNode {
  const t = useText()
  const detail = useScene(({ diagram }) => diagram.pod)
  if (detail === undefined) return null
  return detail === null ? <Empty text={t("views>pod>empty")} /> : <Pod detail={detail} />
}

function Pod({ detail }: { readonly detail: PodDetail }): ReactNode {
  const graph = useGraph()
  const appearances = useAppearances(graph)
  const { key } = detail.object
  const [showsLinux, setShowsLinux] = useState(false)
  const subject = useMemo(() => {
    const selecting = graph.edges.filter(({ type, to }) => type === "selects" && to === key)
    const services = selecting.flatMap(({ from }) => appearances.get(from)?.object.name ?? [])
    return podSubject({ detail, appearance: appearances.get(key), services, showsLinux })
  }, [detail, key, graph, appearances, showsLinux])
  const choices = new Set([...graph.objects.filter(({ role }) => role === "pod").map((pod) => pod.key), key])
  return (
    <Canvas subject={subject}>
      {({ rects }) => (
        <>
          <Chooser rect={rects.get(chooserId)} chosen={key} choices={[...choices]} />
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

interface ChooserProps {
  readonly rect: Rect | undefined
  readonly chosen: string
  readonly choices: readonly string[]
}

function Chooser({ rect, chosen, choices }: ChooserProps): ReactNode {
  const t = useText()
  return (
    <ViewportPortal>
      <select
        translate="no"
        data-no-export
        aria-label={t("views>pod>choose")}
        value={chosen}
        className="nopan pointer-events-auto absolute z-5 rounded-card border border-line bg-canvas px-1.5 text-small"
        style={{ left: rect?.x, top: rect?.y, width: rect?.width, height: rect?.height }}
        onChange={(event) => settings.setState({ selection: event.currentTarget.value })}
      >
        {choices.map((key) => (
          <option key={key} value={key}>
            {key.replace(/^pods\/(default\/)?/, "")}
          </option>
        ))}
      </select>
    </ViewportPortal>
  )
}
