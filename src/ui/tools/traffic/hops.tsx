import { useState, type ReactNode } from "react"
import type { FlowView, PathView } from "../../../worker/protocol/traffic.ts"
import { useWorld } from "../../cluster/engine/world.ts"
import type { Text } from "../../../messages/format.ts"
import { setSelection } from "../../view-state/settings.ts"
import { useCan } from "../../cluster/engine/policy.ts"
import { useText } from "../../widgets/text.ts"
import { clockText } from "../../platform/time.ts"
import { latencyText } from "./stats.ts"
import { PolicyLinks } from "./policy-links.tsx"

interface Props {
  readonly flow: FlowView
  /**
   * Which request is shown until the user chooses one. "last" is the latest request; "failed" is the latest failure, or
   * the latest request if none has failed.
   */
  readonly first: "last" | "failed"
}

/**
 * The network path of one simulated user request, hop by hop, with links to the objects on it. A menu offers the latest
 * requests, and the last failure of each kind.
 */
export function Hops({ flow, first }: Props) {
  const t = useText()
  const epoch = useWorld(({ booted }) => booted?.epochMicros ?? 0)
  const seesPaths = useCan("seeInternals")
  const [selected, setSelected] = useState<PathView>()
  // The chosen request stays in the list, however many newer ones arrive.
  const others = flow.paths.filter(({ number }) => number !== selected?.number)
  const paths = [...others, ...(selected ? [selected] : [])].toSorted((a, b) => b.number - a.number)
  const path =
    selected ?? (first === "failed" ? paths.find(({ outcome }) => !/^\d/.test(outcome)) : undefined) ?? paths[0]
  if (!path) return <p className="text-muted">{t(seesPaths ? "traffic>hops>none" : "traffic>hops>hidden")}</p>
  return (
    <div className="flex flex-col gap-1.5">
      <label className="flex items-center gap-2 text-small text-muted">
        {t("traffic>hops>choose")}
        <select
          value={path.number}
          className="rounded-card border border-line bg-canvas px-1.5 py-0.5 text-text"
          onChange={(event) => setSelected(paths.find(({ number }) => String(number) === event.currentTarget.value))}
          data-testid="path-choice"
        >
          {paths.map((each) => (
            <option key={each.number} value={each.number}>
              {t("traffic>hops>one", {
                clock: clockText(epoch, each.at),
                outcome: outcomeOf(t, each),
                micros: latencyText(each.micros),
              })}
            </option>
          ))}
        </select>
      </label>
      <Path path={path} target={flow.target} />
    </div>
  )
}

const outcomeOf = (t: Text, { outcome }: PathView): string =>
  /^\d+$/.test(outcome) ? outcome : t(`traffic>kind>${outcome as "timeout"}`)

function Path({ path, target }: { readonly path: PathView; readonly target: string }) {
  const t = useText()
  const pods = useWorld((state) => state.pods)
  const resources = useWorld((state) => state.resources)
  const { name, steps, endpoint, outcome, micros, reused, drop } = path
  const [address = ""] = endpoint.split(":")
  const pod = address === "" ? undefined : [...pods.values()].find(({ ip }) => ip === address)
  const service = resources.get(serviceOf(name?.name ?? target))
  const ended = /^\d+$/.test(outcome)
  return (
    <ol className="flex flex-col gap-0.5" data-testid="path">
      {name && (
        <Hop>
          {t(
            name.silent ? "traffic>hops>silent" : name.address === "" ? "traffic>hops>nameless" : "traffic>hops>name",
            { name: name.name, address: name.address, server: name.server, micros: latencyText(name.micros) },
          )}
          {service && <Link to={service.key} text={service.name} />}
        </Hop>
      )}
      {reused && <Hop>{t("traffic>hops>reused")}</Hop>}
      {steps.map(({ host, chains, to, nextHop }, i) => (
        <Hop key={`${host} ${i}`}>
          {t(chains.length === 0 ? "traffic>hops>rulesNone" : "traffic>hops>rules", { host, endpoint: to })}
          <Link to={host} text={host} />
          {chains.length > 0 && (
            <span
              translate="no"
              className="w-full font-mono text-tiny break-words text-muted"
              title={t("traffic>hops>chains")}
            >
              {chains.join(" → ")}
            </span>
          )}
          {nextHop && <span className="w-full">{t("traffic>hops>routed", { from: host, ...nextHop })}</span>}
        </Hop>
      ))}
      {endpoint !== "" && (
        <Hop>
          {t(pod ? "traffic>hops>to" : "traffic>hops>gone", { endpoint })}
          {pod && <Link to={pod.key} text={pod.name} />}
          {pod && pod.node !== "" && <Link to={pod.node} text={pod.node} />}
        </Hop>
      )}
      {drop && (
        <Hop broken>
          {t(`traffic>drop>${drop.direction}`, { host: drop.host, pod: drop.pod })}
          <PolicyLinks drop={drop} />
        </Hop>
      )}
      {ended && pod && pod.image !== "" && <Hop>{t("traffic>hops>container", { image: pod.image })}</Hop>}
      <Hop broken={!ended}>
        {t(ended ? "traffic>hops>answered" : micros === 0 ? "traffic>hops>failedAtOnce" : "traffic>hops>failed", {
          outcome: outcomeOf(t, path),
          micros: latencyText(micros),
        })}
      </Hop>
    </ol>
  )
}

/** The key of the Service that a DNS name refers to. */
function serviceOf(name: string): string {
  const [service = "", namespace = "default"] = name.replace(/:\d+$/, "").split(".")
  return `services/${namespace}/${service}`
}

function Hop({ children, broken = false }: { readonly children: ReactNode; readonly broken?: boolean }) {
  return (
    <li
      className={`flex flex-wrap gap-x-2 border-l-2 pl-2 ${broken ? "border-dashed border-failed font-medium" : "border-line-strong"}`}
    >
      {children}
    </li>
  )
}

function Link({ to, text }: { readonly to: string; readonly text: string }) {
  return (
    <button type="button" className="text-accent hover:underline" onClick={() => setSelection(to)}>
      {text}
    </button>
  )
}
