import type { DiagramPart } from "../../../world/scenarios/direction.ts"
import { setDirection } from "../../stage/diagram/direction.ts"
import { world } from "../../cluster/engine/world.ts"
import { diagramView, showView } from "../../view-state/diagram-view.ts"
import { onHostEvent } from "../../platform/host-events.ts"
import { latestCommand } from "../../view-state/terminal-activity.ts"
import type { EmbedOptions } from "../address.ts"
import { touchedBy, type Touched } from "./touched.ts"
import { keepCardsInView } from "../../stage/diagram/named.ts"

const usualParts: readonly DiagramPart[] = ["nodes", "workloads", "services", "routes", "config", "storage", "rbac"]
/** The objects that a command has created reach the page a frame after its output. */
const settleMillis = 300
/** A longer list is about the whole cluster, not about its entries. */
const namedMax = 6

/** Directs the diagram to what each command touches. The attributes of the embed take precedence. */
export function followCommands(options: EmbedOptions): void {
  const maySwitchViews = options.view === undefined && options.diagram?.show === undefined
  const show = ({ view, parts, keys }: Touched): void => {
    const named = keys.length > namedMax ? [] : keys
    setDirection("commands", { show: [...usualParts, ...parts], messages: "none", include: named })
    keepCardsInView(named)
    const isOverview = ["cluster", "application"].includes(diagramView.getState().view)
    if (maySwitchViews && isOverview) showView(view)
  }
  let timer = 0
  const follow = (command: string, output: string): void => {
    clearTimeout(timer)
    timer = window.setTimeout(() => {
      const { booted, pods, resources, nodes } = world.getState()
      const touched = touchedBy(command, output, { kinds: booted?.kinds ?? [], pods, resources, nodes })
      if (touched) show(touched)
    }, settleMillis)
  }
  show({ view: "cluster", parts: [], keys: [] })
  latestCommand.subscribe(({ line, output, hasEnded }) => {
    follow(line, output)
    // The next command of a block must not cancel this one.
    if (hasEnded) timer = 0
  })
  // A manifest's Run button does not use the terminal.
  onHostEvent(
    (event) =>
      event.type === "result" && event.command !== latestCommand.getState().line && follow(event.command, event.stdout),
  )
}
