import type { DropView, Isolation, NetworkFacts, Peer, Reach } from "../../../../worker/protocol/network.ts"
import { useWorld } from "../../../cluster/engine/world.ts"
import { setSelection, useSettings } from "../../../view-state/settings.ts"
import { useText } from "../../../widgets/text.ts"
import { clockText } from "../../../platform/time.ts"
import { Panel } from "../control-plane/tables.tsx"
import { Status } from "../status.tsx"
import { Empty } from "../empty.tsx"
import { useScene } from "../scene.ts"
import { WithTables } from "../canvas/with-tables.tsx"
import { verdictLooks } from "./cards.ts"
import { Connections } from "./connections.tsx"

/** With more destinations than this, the table needs the whole width. */
const narrowTableMax = 5
const drawingWidth = 460

/** Which workloads may connect to which, and the connections that were dropped. */
export function NetworkView() {
  const t = useText()
  const facts = useScene(({ diagram }) => diagram.network)
  const selection = useSettings((state) => state.selection)
  if (!facts) return null
  if (facts.rows.length === 0) return <Empty text={t("views>network>empty")} />
  return (
    <WithTables
      drawingWidth={facts.destinations.length <= narrowTableMax ? drawingWidth : undefined}
      drawing={(heightHint) => <Connections selection={selection} heightHint={heightHint} />}
    >
      <div className="grid grid-cols-1 gap-3">
        <div className="overflow-x-auto">
          <Matrix facts={facts} />
        </div>
        <Drops drops={facts.drops} />
      </div>
    </WithTables>
  )
}

function Matrix({ facts: { destinations, rows, omitted } }: { readonly facts: NetworkFacts }) {
  const t = useText()
  return (
    <table
      aria-label={t("views>network>title")}
      data-testid="reach-matrix"
      className="w-full border-collapse text-left text-body [&_:is(td,th)]:border [&_:is(td,th)]:border-line [&_:is(td,th)]:px-1.5 [&_:is(td,th)]:py-1 [&_:is(td,th)]:align-top"
    >
      {omitted > 0 && <caption className="caption-bottom text-muted">{t("views>more", { count: omitted })}</caption>}
      <thead>
        <tr>
          <th className="font-normal whitespace-nowrap text-muted">{t("views>network>corner")}</th>
          {destinations.map((peer) => (
            <Heading key={peer.key} peer={peer} scope="col" />
          ))}
        </tr>
      </thead>
      <tbody>
        {rows.map(({ source, cells }) => (
          <tr key={source.key}>
            <Heading peer={source} scope="row" />
            {cells.map((reach, i) => (
              <Cell key={destinations[i]?.key} reach={reach} />
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  )
}

function Heading({ peer, scope }: { readonly peer: Peer; readonly scope: "row" | "col" }) {
  const t = useText()
  return (
    <th scope={scope}>
      <button
        type="button"
        translate="no"
        className="min-h-6 text-left font-medium hover:underline"
        onClick={() => setSelection(peer.key)}
      >
        {peer.name}
        <span className="block text-small font-normal text-muted">{peer.namespace || t("views>network>outside")}</span>
      </button>
    </th>
  )
}

function Cell({ reach: { verdict, ports, isolatedBy } }: { readonly reach: Reach }) {
  const t = useText()
  if (verdict === "self") return <td className="text-muted">{t("views>network>verdict>self")}</td>
  return (
    <td className={verdict === "blocked" ? "bg-problem/5" : ""}>
      <Status look={verdictLooks[verdict]}>{t(`views>network>verdict>${verdict}`, { ports })}</Status>
      {isolatedBy.map((isolation) => (
        <Policies key={`${isolation.direction} ${isolation.policies.join()}`} isolation={isolation} />
      ))}
    </td>
  )
}

function Policies({ isolation: { direction, namespace, policies } }: { readonly isolation: Isolation }) {
  const t = useText()
  return (
    <span className="flex flex-wrap items-center gap-x-1.5 text-small text-muted">
      {t(`views>network>${direction}`)}
      {policies.map((name) => (
        <button
          key={name}
          type="button"
          translate="no"
          className="min-h-6 text-left text-accent hover:underline"
          onClick={() => setSelection(`networkpolicies/${namespace}/${name}`)}
        >
          {name}
        </button>
      ))}
    </span>
  )
}

function Drops({ drops }: { readonly drops: readonly DropView[] }) {
  const t = useText()
  const epoch = useWorld(({ booted }) => booted?.epochMicros ?? 0)
  if (drops.length === 0) return <Panel title={t("views>network>drops")} note={t("views>network>noDrops")} />
  return (
    <Panel title={t("views>network>drops")}>
      <thead>
        <tr>
          {(["time", "from", "to", "node", "policies"] as const).map((column) => (
            <th key={column}>{t(`views>network>column>${column}`)}</th>
          ))}
        </tr>
      </thead>
      <tbody>
        {drops.map((drop) => (
          <tr key={`${drop.node} ${drop.from} ${drop.to} ${drop.port}`}>
            <td>{clockText(epoch, drop.at)}</td>
            <td translate="no">{drop.from}</td>
            <td translate="no">
              {drop.to}, {drop.port}
            </td>
            <td translate="no">{drop.node}</td>
            <td>
              <Policies isolation={drop} />
            </td>
          </tr>
        ))}
      </tbody>
    </Panel>
  )
}
