// What can be done with the diagram, for its menu, the main menu and the palette.
import {
  ChartNoAxesGantt,
  Eye,
  EyeOff,
  FileCode,
  Image,
  LayoutGrid,
  Map,
  Maximize,
  Presentation,
  ZoomIn,
  ZoomOut,
} from "lucide-react"
import type { Text } from "../../../../messages/format.ts"
import type { DiagramView } from "../../../../teaching/lessons/contract.ts"
import { cardFacts, diagramParts, messageLevels, wordings } from "../../../../world/scenarios/direction.ts"
import { world } from "../../../cluster/engine/world.ts"
import { isLive } from "../../../platform/is-live.ts"
import { chooseKnowledge } from "../../../tools/knowledge/level.ts"
import { moveCamera } from "../../../view-state/diagram-focus.ts"
import { diagramView, offeredViews, setPresenting, showView, toggleMinimap } from "../../../view-state/diagram-view.ts"
import { packetCategories } from "../../../view-state/packet-categories.ts"
import { hideNamespaces, settings, showSheet } from "../../../view-state/settings.ts"
import type { Action } from "../../../widgets/action.ts"
import { maximizeAction } from "../../../widgets/pane-bar.tsx"
import { chooseDisplay, currentDisplay, showWholeCluster } from "../direction.ts"
import { togglePackets } from "../packets/packets-menu.tsx"

const exportView = async (format: "png" | "svg"): Promise<void> =>
  (await import("../export/export.ts")).exportView(format)

const options = {
  "export-png": { icon: Image, run: () => void exportView("png") },
  "export-svg": { icon: FileCode, run: () => void exportView("svg") },
  "zoom-in": { icon: ZoomIn, run: () => moveCamera("zoom-in") },
  "zoom-out": { icon: ZoomOut, run: () => moveCamera("zoom-out") },
  "fit-view": { icon: Maximize, run: () => moveCamera("fit") },
  minimap: { icon: Map, run: toggleMinimap },
  presentation: {
    icon: Presentation,
    run: () => setPresenting(!diagramView.getState().presenting),
  },
} as const

export const optionActions = (t: Text, ...ids: readonly (keyof typeof options)[]): readonly Action[] =>
  ids.map((id) => ({ id, ...options[id], name: t(`views>option>${id}>name`), hint: t(`views>option>${id}>hint`) }))

export const viewAction = (t: Text, view: DiagramView): Action => ({
  id: `open-view-${view}`,
  icon: view === "history" ? ChartNoAxesGantt : LayoutGrid,
  name: t(`views>name>${view}`),
  hint: t(`views>hint>${view}`),
  run() {
    // The view that is left keeps a tab, as the way back.
    showView(diagramView.getState().view)
    showView(view)
    if (settings.getState().maximized !== "diagram") showSheet("diagram")
  },
})

const toggled = <T>(items: readonly T[], item: T): readonly T[] =>
  items.includes(item) ? items.filter((each) => each !== item) : [...items, item]

/** One action for each thing that the diagram can show or hide. */
function displayActions(t: Text, showsStrip: boolean): readonly Action[] {
  const { parts, facts } = currentDisplay()
  const { hiddenNamespaces, hiddenPackets } = settings.getState()
  const namespaces = world.getState().ofPlural.get("namespaces")?.values() ?? []
  const toggle = (id: string, what: string, isShown: boolean, run: () => void): Action => ({
    id,
    icon: isShown ? EyeOff : Eye,
    name: t(isShown ? "palette>hideInDiagram" : "palette>showInDiagram", { what }),
    run,
  })
  const strip = toggle("history-strip", t("history>strip"), showsStrip, () =>
    chooseDisplay({ history: showsStrip ? "hidden" : "shown" }),
  )
  return [
    ...(diagramView.getState().view === "history" ? [] : [strip]),
    ...(parts.length < diagramParts.length
      ? [toggle("whole", t("views>tools>whole"), false, () => showWholeCluster(true))]
      : []),
    ...namespaces.map(({ name }) =>
      toggle(`namespace-${name}`, t("palette>namespace", { name }), !hiddenNamespaces.includes(name), () =>
        hideNamespaces(toggled(hiddenNamespaces, name)),
      ),
    ),
    ...diagramParts.map((part) =>
      toggle(`part-${part}`, t(`views>display>part>${part}`), parts.includes(part), () =>
        chooseDisplay({ show: toggled(parts, part) }),
      ),
    ),
    ...packetCategories.map((category) =>
      toggle(`packets-${category}`, t(`packets>${category}`), !hiddenPackets.includes(category), () =>
        togglePackets(category),
      ),
    ),
    ...cardFacts.map((fact) =>
      toggle(`fact-${fact}`, t(`views>display>fact>${fact}`), facts.includes(fact), () =>
        chooseDisplay({ facts: toggled(facts, fact) }),
      ),
    ),
  ]
}

/** Named so that they make sense outside the diagram's menu. */
export function actionsOfDiagram(t: Text, showsStrip: boolean): readonly Action[] {
  const under = (heading: string, action: Action): Action => ({ ...action, name: `${heading}: ${action.name}` })
  const choice = (id: string, heading: string, name: string, run: () => void): Action =>
    under(heading, { id, icon: Eye, name, run })
  const levels = isLive ? [] : world.getState().policy.levels
  return [
    ...offeredViews.map((view) => under(t("views>tools>view"), viewAction(t, view))),
    under(t("dock>diagram"), maximizeAction(t, "diagram")),
    ...optionActions(t, "zoom-in", "zoom-out", "minimap", "export-png", "export-svg", "presentation"),
    ...levels.map((level) =>
      choice(`knowledge-${level}`, t("knowledge>title"), t(`knowledge>level>${level}`), () => chooseKnowledge(level)),
    ),
    ...messageLevels.map((messages) =>
      choice(`messages-${messages}`, t("views>display>messages"), t(`views>display>level>${messages}`), () =>
        chooseDisplay({ messages }),
      ),
    ),
    ...wordings.map((wording) =>
      choice(`wording-${wording}`, t("views>display>labels"), t(`views>display>wording>${wording}`), () =>
        chooseDisplay({ wording }),
      ),
    ),
    ...displayActions(t, showsStrip),
  ]
}
