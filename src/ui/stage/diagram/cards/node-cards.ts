// The parts of a worker's group, above and below its Pods.
import type { HeldImage, ObjectGraph } from "../../../../worker/protocol/diagram.ts"
import type { NodeMarks } from "../../../../worker/protocol/marks.ts"
import type { HostView, NodeView } from "../../../../worker/protocol/protocol.ts"
import { statusMessage } from "../../../widgets/shape.tsx"
import { atEnd, badge, icon, phrase, present, row, status, text } from "../layout/content.ts"
import type { Card, Phrase, Span } from "../layout/content.ts"
import { fold, level } from "../layout/density.ts"
import type { Sheet } from "../layout/sheet.ts"
import { textWidth } from "../layout/text-width.ts"
import { rowWidth, spanGap } from "../layout/typeset.ts"
import { describeNode } from "../machine-text.ts"
import { agents, processCondition, processLook } from "../process-status.ts"
import { sentences } from "../scene.ts"
import { shortTaintText } from "../taints.ts"
import { machineFault } from "./machine-cards.ts"
import { seenSpan, terminatingPhrase } from "./object-card.ts"
import { imageRow } from "./image-row.ts"
import { nodeMarkRows, nodeMarkSentences } from "./node-marks.ts"

export interface Worker {
  readonly host: HostView
  readonly node: NodeView | undefined
  readonly allocation: ObjectGraph["allocation"][string] | undefined
  readonly images?: readonly HeldImage[] | undefined
  readonly marks?: NodeMarks | undefined
  /** Its heading has the button that adds a node to the zone. */
  readonly isFirstOfZone: boolean
  /** Its Node is being deleted. */
  readonly isTerminating?: boolean | undefined
  /** The machine no longer exists, and `host` only stands in for it. */
  readonly isRemoved?: boolean
}

const ringSizes = [36, 32, 20, 18, 18]
/** Room for "· 59 s". */
const heartbeatWidthMin = 40
/** A narrower heading has its status on a second line. */
export const oneLineWidthMin = 190

/** The node's name, zone and status. Its height does not depend on the status, so the Pods below it stay in place. */
export function nodeHeading(
  sheet: Sheet,
  { host, node, marks, isFirstOfZone, isRemoved, isTerminating }: Worker,
  width: number,
): Card {
  const { t, density, display } = sheet
  const isTight = density.level >= level.tight
  // A command shows a node's status, but not its heartbeats.
  const hasHeartbeat = node ? !node.seen : !host.unobserved && !isRemoved
  const ring: Span = hasHeartbeat
    ? { type: "ring", node: host.name, size: ringSizes[density.level] ?? 0 }
    : icon("server", Math.min(20, ringSizes[density.level] ?? 0))
  const description = isRemoved
    ? `${host.name}: ${t("views>cluster>removed")}.`
    : sentences(
        describeNode(t, host, node),
        nodeMarkSentences(t, marks),
        isTerminating && t(statusMessage("terminating")),
        node?.unschedulable && t("diagram>cordoned"),
        display.facts.includes("ips") && `${t("views>card>name>ips")} ${host.address}`,
      )
  const frame: Card = {
    id: host.name,
    frame: "none",
    lead: ring,
    description,
    selects: isRemoved ? host.name : undefined,
    rows: [],
  }
  const absence = isRemoved
    ? "views>cluster>nodeDeleted"
    : host.unobserved
      ? "knowledge>notListed"
      : "diagram>notRegistered"
  const showsAge = sheet.showsDetail("agents", level.spacious) && sheet.shows("control-plane")
  const room = width - sheet.insetOf(frame)
  const name = phrase(text(host.name, "name", isTight ? density.body : density.body + 1))
  const state = phrase(
    status(node?.status ?? (host.unobserved || isRemoved ? "none" : "starting")),
    text(
      t(node ? statusMessage(node.status) : absence),
      !node ? "muted" : node.status === "ready" ? "label" : "problem",
      density.small,
    ),
  )
  const zone = atEnd(
    phrase(isFirstOfZone && { type: "add-node", zone: host.zone }, text(host.zone, "muted", density.small)),
  )
  const withHeartbeat = (...beside: readonly Phrase[]): Phrase => {
    const spare = room - rowWidth(row(state, ...beside)) - spanGap
    if (!node || !hasHeartbeat || !showsAge || spare < 0) return state
    const ageWidth = spare < heartbeatWidthMin ? 0 : spare
    return phrase(...state.spans, { type: "heartbeat", node: host.name, width: ageWidth, size: density.small })
  }
  const ifRoom = (...beside: readonly Phrase[]): readonly Phrase[] =>
    host.zone !== "" && sheet.showsDetail("scheduling", level.snug) && rowWidth([...beside, zone]) <= room ? [zone] : []
  // In a lesson about placement, the zone must not give way to the status.
  const zoneWidth = sheet.isPicked("scheduling") ? rowWidth([zone]) : 0
  const rows =
    isTight && width >= oneLineWidthMin + zoneWidth
      ? [row(name, withHeartbeat(name, ...ifRoom(name, state)), ...ifRoom(name, state))]
      : [row(name, ...ifRoom(name)), row(withHeartbeat())]
  const lacksZone = zoneWidth > 0 && host.zone !== "" && !rows.some((each) => each.includes(zone))
  const address =
    display.facts.includes("ips") &&
    row(phrase(text(t("views>card>name>ips"), "muted", density.small), text(host.address, "label", density.small)))
  // In a very narrow node, the status or the address needs the room of the ring.
  const addressWidth = address ? textWidth(host.address, density.small, "bold") : 0
  const lead = Math.max(rowWidth([state]), addressWidth) <= room ? frame.lead : undefined
  return { ...frame, lead, rows: [...rows, ...present(lacksZone && row(phrase(...zone.spans)), address)] }
}

const disksShownMax = 2
const labelsShownMax = 3

/** Kubernetes adds these taints for a state that the card already shows. */
const statusTaint = /^node\.(cloudprovider\.)?kubernetes\.io\/(unreachable|not-ready|unschedulable|shutdown)$/

/** The machine's real state, what that means for its Pods (`note`), the node's taints and disks, and its agents. */
export function nodeFooter(
  sheet: Sheet,
  { host, node, marks, allocation, images, isRemoved, isTerminating }: Worker,
  note = "",
): Card {
  const { t, density } = sheet
  const disks = allocation?.disks ?? []
  const showsEvicting = sheet.showsDetail("agents", level.spacious)
  const taints = (node?.taints ?? []).filter(
    ({ key, effect }) => !statusTaint.test(key) || (showsEvicting && effect === "NoExecute"),
  )
  // Labels decide where Pods may run.
  const labels = sheet.isPicked("scheduling") ? (node?.customLabels ?? []).slice(0, labelsShownMax) : []
  const flags = present(
    node?.otherKubelet && t("views>cluster>kubeletVersion", { version: node.otherKubelet }),
    node?.unschedulable && t("diagram>cordoned"),
    ...labels.map((label) => t("views>cluster>label", { label })),
    ...taints.map((taint) => t("views>cluster>taint", { taint: shortTaintText(taint) })),
    ...new Set(disks.slice(0, disksShownMax).map((claim) => t("views>cluster>disk", { claim }))),
    disks.length > disksShownMax && t("views>cluster>moreDisks", { beyond: disks.length - disksShownMax }),
  )
  const showsAll = sheet.showsDetail("agents", level.spacious) && host.condition !== "down"
  const processes = host.processes.filter(({ name, condition }) =>
    condition === "running" || host.condition !== "up"
      ? showsAll && (sheet.fold < fold.extras ? agents.includes(name) || name === "kube-proxy" : name === "kubelet")
      : true,
  )
  const states = processes.map((process) => {
    const condition = processCondition(host, process)
    return phrase(
      status(processLook(host, process)),
      text(process.name, "muted", density.small),
      condition !== "running" && host.condition === "up" && text(t(`process>${condition}`), "problem", density.small),
    )
  })
  return {
    id: `footer:${host.name}`,
    frame: "none",
    rows: [
      ...nodeMarkRows(sheet, host.name, marks),
      row(
        node?.seen && phrase(seenSpan(t, node.seen)),
        isRemoved ? phrase(badge(t("views>cluster>removed"), "fault", "off")) : machineFault(sheet, host),
        isTerminating && terminatingPhrase(sheet),
        phrase(text(note, "problem", density.small)),
        ...flags.map((flag) => phrase(badge(flag, "flag"))),
      ),
      imageRow(sheet, t("views>images>cache"), images),
      states,
    ],
  }
}
