// What the diagram shows while an incident is replayed.
import type { DiagramView } from "../../../../teaching/lessons/contract.ts"
import type { Culprit } from "../../../../worker/protocol/changes.ts"
import type { DiagramPart, Direction } from "../../../../world/scenarios/direction.ts"

interface Staging {
  readonly view: DiagramView
  /** The key of the card that was at fault, if the diagram can draw one. */
  readonly card: string | undefined
  readonly direction: Direction
}

/** The map draws these, and shows how their fault reached the visitors. */
const mapKinds = [
  /^(deployments|statefulsets|daemonsets|jobs|services|ingresses|httproutes|gateways)\b/,
  /^(configmaps|secrets|networkpolicies|poddisruptionbudgets|horizontalpodautoscalers|resourcequotas)\b/,
  /^(roles|rolebindings|clusterroles|clusterrolebindings|serviceaccounts)\b/,
  /^(persistentvolume|cronjobs|referencegrants)/,
]

const isOnMap = (key: string): boolean => mapKinds.some((kinds) => kinds.test(key))

const clusterKinds = /^(pods|nodes)\b/

const keyOf = (culprit: Culprit): string | undefined =>
  culprit.type === "object" ? culprit.key : culprit.type === "machine" ? culprit.name : undefined

/** `affected` are the keys of what broke, which is drawn even in a hidden namespace. */
export function stagingOf(culprits: readonly Culprit[], affected: readonly string[], note: string): Staging {
  const isDrawn = (key: string): boolean => !key.includes("/") || clusterKinds.test(key) || isOnMap(key)
  const card = culprits.flatMap((culprit) => keyOf(culprit) ?? []).find(isDrawn)
  const isControlPlane = card?.replace(/^nodes\//, "").startsWith("control-plane") === true
  const extra: readonly DiagramPart[] = isControlPlane ? ["control-plane"] : []
  return {
    view: card === undefined || isOnMap(card) ? "application" : "cluster",
    card,
    direction: {
      show: ["nodes", "workloads", "services", "routes", "users", ...extra],
      messages: "none",
      history: "shown",
      // The other network plugins run in kube-system, which is hidden already.
      exclude: ["kube-flannel"],
      include: [...(card?.includes("/") ? [card] : []), ...affected],
      callouts: card === undefined ? [] : [{ card, text: note }],
    },
  }
}
