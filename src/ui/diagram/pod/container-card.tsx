import { Container } from "lucide-react"
import type { ContainerDetail } from "../../../protocol/diagram.ts"
import { useText } from "../../text.ts"
import { Card, Detail, Problem, Status } from "../surface/card.tsx"
import { factText, sentences } from "../surface/scene.ts"

export const containerId = (name: string): string => `container:${name}`
export const mountId = (container: string, index: number): string => `mount:${container}:${index}`

/** One container with its state, probes and mounts. */
export function ContainerCard({ container, pod }: { readonly container: ContainerDetail; readonly pod: string }) {
  const t = useText()
  const { name, type, image, look, state, problem, restarts, ports, requests, limits, mounts } = container
  const kind = t(`views>container>${type}>name`)
  const status = restarts > 0 ? `${state} · ${t("pod>restarts", { count: restarts })}` : state
  const facts = [
    image,
    ...ports,
    requests && t("views>fact>requests", { amounts: requests }),
    limits && t("views>fact>limits", { amounts: limits }),
  ]
    .filter(Boolean)
    .join(" · ")
  const probes = container.probes.map(({ type: probe, action, passing }) => {
    const result = passing === undefined ? "" : ` · ${t(passing ? "views>probe>passing" : "views>probe>failing")}`
    return {
      text: t(`views>probe>${probe}`, { action }) + result,
      look: passing === undefined ? "none" : passing ? "ready" : "notReady",
    } as const
  })
  const mountText = ({ path, readOnly }: ContainerDetail["mounts"][number]): string =>
    path === "" ? t("views>pod>environment") : t(readOnly ? "views>pod>mountReadOnly" : "views>pod>mount", { path })
  const description = sentences(
    `${kind} ${name}: ${status}`,
    facts,
    ...probes.map(({ text }) => text),
    ...mounts.map((mount) => `${mountText(mount)}: ${mount.volume}`),
    factText(t, problem),
  )
  return (
    <Card
      id={containerId(name)}
      selects={pod}
      description={description}
      className={`diagram-card grid grid-cols-1 gap-1 py-2.5 snug:py-1 tight:gap-0 ${problem ? "diagram-problem" : "border-line-strong"} ${type === "init" ? "border-dashed" : ""}`}
    >
      <div className="flex flex-wrap items-center gap-x-1.5">
        <Container size={16} strokeWidth={1.6} aria-hidden="true" className="text-identity" />
        <span className="text-muted">{kind}</span>
        <strong className="grow font-semibold">{name}</strong>
        <Status look={look}>{status}</Status>
      </div>
      <Detail className="tight:hidden">{t(`views>container>${type}>hint`)}</Detail>
      <div className="flex flex-wrap items-end gap-x-2">
        <div className="min-w-0 grow">
          <Detail className="text-text">{facts}</Detail>
          {probes.map((probe) => (
            <Status key={probe.text} look={probe.look}>
              {probe.text}
            </Status>
          ))}
        </div>
        <div className="-mr-2.5 ml-auto grid justify-items-end gap-0.5 snug:-mr-2 tight:-mr-1.5">
          {mounts.map((mount, i) => (
            <span
              key={i}
              data-box={mountId(name, i)}
              className="rounded-l bg-hover px-1.5 py-px text-tiny wrap-anywhere"
            >
              {mountText(mount)}
            </span>
          ))}
        </div>
      </div>
      <Problem>{factText(t, problem)}</Problem>
    </Card>
  )
}
