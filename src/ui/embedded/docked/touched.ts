// What a command is about, and how the diagram shows that.
import type { DiagramPart } from "../../../world/scenarios/direction.ts"
import { linksIn } from "../../tools/terminal/links.ts"
import { namesOf, type Named } from "../../tools/terminal/names.ts"

export interface Touched {
  /** Undefined if either view will do. */
  readonly view: "cluster" | "application" | undefined
  /** The parts that the diagram leaves out until a command is about them. */
  readonly parts: readonly DiagramPart[]
  /** The objects that the command or its output names. */
  readonly keys: readonly string[]
}

/** Only the map draws these. */
const attachments =
  `horizontalpodautoscalers configmaps secrets persistentvolumeclaims persistentvolumes networkpolicies
  poddisruptionbudgets resourcequotas serviceaccounts roles rolebindings clusterroles clusterrolebindings`.split(/\s+/)
const aboutPlacement = /\s(drain|(un)?cordon|taint|(-o|--output)[ =]?wide)\b/

export function touchedBy(command: string, output: string, cluster: Named): Touched | undefined {
  const [line = ""] = command.replaceAll("\\\n", " ").split(/\n| -- /)
  if (/^docker run\b/.test(line)) return { view: "cluster", parts: ["docker"], keys: [] }
  if (!/(^|[\s(|])(kubectl|k|helm)\s/.test(line)) return undefined
  // A description or a log mentions many objects that it is not about.
  const lines = [
    `$ ${line}`,
    ...(/\s(describe|logs|exec|events)\b|[ =o](yaml|json)\b/.test(line) ? [] : output.split("\n")),
  ]
  const names = namesOf(cluster)
  const keys = [...new Set(lines.flatMap((_, row) => linksIn((at) => lines[at], row, names).map(({ key }) => key)))]
  const words = new Set([...line.split(/[\s,/]+/), ...keys.map((key) => key.split("/")[0])])
  const plurals = cluster.kinds
    .filter(({ kind, plural, shortNames }) =>
      [kind.toLowerCase(), plural, ...shortNames].some((name) => words.has(name)),
    )
    .map(({ plural }) => plural)
  const isAboutNodes = plurals.includes("nodes")
  const parts: DiagramPart[] = []
  if (plurals.includes("replicasets") || plurals.includes("cronjobs")) parts.push("replicasets")
  if (words.has("cluster-info") || (isAboutNodes && words.has("get"))) parts.push("control-plane")
  if (isAboutNodes && words.has("describe")) parts.push("meters")
  if (plurals.some((plural) => attachments.includes(plural))) return { view: "application", parts, keys }
  const needsNodes =
    isAboutNodes || words.has("cluster-info") || plurals.includes("daemonsets") || aboutPlacement.test(line)
  return { view: needsNodes ? "cluster" : undefined, parts, keys }
}
