// Finds the parts that a lesson asks the diagram to show, in views that cannot draw them.
import { diagramParts, type DiagramPart } from "../../../world/scenarios/direction.ts"
import { diagramViews, type DiagramView, type Lesson, type Problem } from "../contract.ts"

/** The map always draws Pods, which is what `nodes` and `pods` ask of it. */
const partsByView: Readonly<Record<DiagramView, readonly DiagramPart[]>> = {
  cluster: diagramParts.filter((part) => part !== "rbac" && part !== "keys"),
  application: [
    "nodes",
    "pods",
    "probes",
    "workloads",
    "replicasets",
    "services",
    "routes",
    "namespaces",
    "users",
    "entrances",
    "config",
    "storage",
    "rbac",
    "api-request",
  ],
  "control-plane": ["nodes", "agents", "control-plane", "external", "scheduling", "keys", "api-request"],
  pod: ["api-request"],
  machine: ["api-request"],
  history: ["api-request"],
  sequence: ["api-request"],
  network: ["api-request"],
  metrics: ["api-request"],
  path: ["api-request"],
}

interface Span {
  readonly show: readonly (DiagramPart | "all")[]
  /** The views that the lesson opens or links to until the next `show`. */
  readonly views: Set<DiagramView>
}

function spansOf({ view, diagram, steps }: Pick<Lesson, "view" | "diagram" | "steps">): readonly Span[] {
  const spans: Span[] = diagram?.show ? [{ show: diagram.show, views: new Set() }] : []
  let current = view ?? "cluster"
  for (const step of steps) {
    current = step.view ?? current
    if (step.diagram?.show) spans.push({ show: step.diagram.show, views: new Set() })
    const json = JSON.stringify(step)
    const linked = diagramViews.filter((each) => json.includes(`"to":"diagram:${each}"`))
    for (const each of [current, ...linked]) spans.at(-1)?.views.add(each)
  }
  return spans
}

/** `text` is the lesson.md. */
export function undrawnPartWarnings(
  lesson: Pick<Lesson, "view" | "diagram" | "steps">,
  text: string,
): readonly Problem[] {
  const lines = text
    .split("\n")
    .flatMap((line, i) => (/^\s*(::diagram\{.*\bshow=|(diagram:.*\b)?show:)/.test(line) ? [i + 1] : []))
  return spansOf(lesson).flatMap(({ show, views }, i) => {
    // A view without parts leaves the choice to the learner, who may open any other.
    const directed = [...views].filter((view) => partsByView[view].length > 1)
    if (directed.length === 0) return []
    const isDrawn = (part: DiagramPart | "all"): boolean =>
      part === "all" || directed.some((view) => partsByView[view].includes(part))
    return show
      .filter((part) => !isDrawn(part))
      .map((part) => ({
        file: "lesson.md",
        line: lines[i] ?? 1,
        field: "warning",
        message: `show: the view ${directed.join(" or ")} does not draw ${part}. Remove it, or open another view`,
      }))
  })
}
