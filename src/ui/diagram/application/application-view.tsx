import { Fragment, useMemo, type CSSProperties } from "react"
import type { GraphEdge, GraphObject, Role } from "../../../protocol/diagram.ts"
import type { Text } from "../../../messages/format.ts"
import { useText } from "../../text.ts"
import { serviceRateText } from "../../traffic/use-service-rate.ts"
import { useHasManyPods } from "../request.ts"
import { useAppearances, type Appearance } from "../surface/appearance.ts"
import { Detail } from "../surface/card.tsx"
import { Empty } from "../surface/empty.tsx"
import type { Boxes } from "../surface/measure.ts"
import { ObjectCard, PodCard } from "../surface/object-card.tsx"
import { useRequests, type Requests } from "../surface/requests.ts"
import { useGraph } from "../surface/scene.ts"
import { Surface } from "../surface/surface.tsx"
import { across, type Wire } from "../surface/wire.ts"
import { Wires } from "../surface/wires.tsx"
import { layOutApplication, withSampledPods } from "./layout.ts"

/** With more rows than this, cards shrink to one line when space is short. */
const detailedMax = 7

const columnWidthMin = { pod: 170, other: 96 }
/** The pane's padding and scrollbar. */
const margins = 32
/** The average width of a letter in an edge's label. */
const letterWidth = 5

/** In a narrow pane the gaps give way before the cards do. */
function gridStyle(columns: readonly Role[]): CSSProperties {
  const cardsWidth = columnWidthMin.pod + (columns.length - 1) * columnWidthMin.other
  const spareWidth = `(100cqw - ${cardsWidth + margins}px) / ${Math.max(1, columns.length - 1)}`
  return {
    gridTemplateColumns: columns
      .map((role) =>
        role === "pod" ? `minmax(${columnWidthMin.pod}px, 1.7fr)` : `minmax(${columnWidthMin.other}px, 1fr)`,
      )
      .join(" "),
    columnGap: `clamp(16px, ${spareWidth}, clamp(44px, 5cqw, 64px))`,
  }
}

const noPodsId = (service: string): string => `no-pods:${service}`

/** How an application's objects refer to each other, whichever nodes they run on. */
export function ApplicationView() {
  const t = useText()
  const whole = useGraph()
  const isSampled = useHasManyPods()
  const graph = useMemo(() => (isSampled ? withSampledPods(whole) : whole), [whole, isSampled])
  const appearances = useAppearances(whole)
  const requests = useRequests(whole)
  const { columns, rows, edges } = useMemo(() => layOutApplication(graph), [graph])
  if (rows.length === 0) return <Empty text={t("views>application>empty")} />
  const deadEnds = graph.objects
    .filter(({ role, problem, key, workload }) => role === "service" && problem && key === workload)
    .map(({ key }): GraphEdge => ({ from: key, to: noPodsId(key), type: "selects", state: "broken" }))
  const cardOf = ({ key, role, namespace }: GraphObject, rowNamespace: string) => {
    const appearance = appearances.get(key)
    const traffic = requests.byService.get(key)
    if (!appearance) return null
    if (role === "pod") return <PodCard key={key} {...appearance} showsNode />
    return (
      <ObjectCard
        key={key}
        {...appearance}
        brief={rows.length > detailedMax && ["service", "revision", "workload"].includes(role)}
        showsNamespace={namespace !== rowNamespace}
        note={traffic && serviceRateText(t, traffic)}
      />
    )
  }
  return (
    <Surface
      contentKey={`${rows.length} ${Math.ceil(graph.objects.length / 6)}`}
      className="max-w-[1400px] min-w-min"
      overlay={({ boxes }) => <Wires wires={wiresOf(t, [...edges, ...deadEnds], boxes, appearances, requests)} />}
    >
      <div className="grid gap-y-5 snug:gap-y-3 tight:gap-y-2 dense:gap-y-0.5" style={gridStyle(columns)}>
        {columns.map((role) => (
          <div key={role} className="-mb-2 tight:mb-0">
            <p className="font-semibold">{t(`views>column>${role}>name`)}</p>
            <Detail className="tight:hidden">{t(`views>column>${role}>hint`)}</Detail>
          </div>
        ))}
        {rows.map(({ key, namespace, objects }, i) => (
          <Fragment key={key}>
            {namespace !== rows[i - 1]?.namespace && (
              <p className="col-span-full rounded bg-surface px-2 py-1 text-small font-medium text-muted tight:py-0">
                {t(namespace ? "views>application>namespace" : "views>application>clusterScoped", { namespace })}
              </p>
            )}
            {columns.map((role) => (
              <div key={role} className="@container/node grid min-w-0 grid-cols-1 content-around gap-2 snug:gap-1">
                {objects.filter((object) => object.role === role).map((object) => cardOf(object, namespace))}
                {role === "pod" && deadEnds.some(({ from }) => from === key) && (
                  <p
                    data-box={noPodsId(key)}
                    className="diagram-card diagram-problem border-dashed font-medium text-problem"
                  >
                    {t("views>application>noPods")}
                  </p>
                )}
              </div>
            ))}
          </Fragment>
        ))}
        <Detail className="col-span-full">
          {graph.omitted > 0 && t(`views>application>${isSampled ? "sampled" : "omitted"}`, { count: graph.omitted })}
        </Detail>
      </div>
    </Surface>
  )
}

function wiresOf(
  t: Text,
  edges: readonly GraphEdge[],
  boxes: Boxes,
  appearances: ReadonlyMap<string, Appearance>,
  requests: Requests,
): readonly Wire[] {
  // Of the edges that share an end, only the topmost is labelled.
  const labelled = new Set<string>()
  return edges
    .toSorted((a, b) => (boxes.get(a.to)?.y ?? 0) - (boxes.get(b.to)?.y ?? 0))
    .flatMap((edge) => {
      const [from, to] = [boxes.get(edge.from), boxes.get(edge.to)]
      if (!from || !to) return []
      const name = edge.state === "inactive" && edge.type === "routes" ? "unattached" : edge.type
      const ends = [`${edge.from} ${name}`, `${name} ${edge.to}`]
      const text = t(`views>edge>${name}`)
      const gap = Math.max(to.x - from.x - from.width, from.x - to.x - to.width)
      const fits = gap < 0 || gap >= text.length * letterWidth
      const label = fits && !ends.some((end) => labelled.has(end)) ? text : undefined
      for (const end of ends) labelled.add(end)
      const colour = edge.type === "selects" ? appearances.get(edge.from)?.colour : undefined
      return [{ ...edge, points: across(from, to, true), label, colour, requests: requests.along(edge) }]
    })
}
