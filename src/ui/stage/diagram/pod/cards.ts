import type { ContainerDetail, PodDetail, VolumeDetail } from "../../../../worker/protocol/diagram.ts"
import { detailRow, problemRow, statusOf } from "../cards/object-card.ts"
import { atEnd, badge, icon, phrase, present, row, text, type Card, type Mark, type Phrase } from "../layout/content.ts"
import { level } from "../layout/density.ts"
import type { Sheet } from "../layout/sheet.ts"
import { factText, sentences } from "../scene.ts"

export const networkId = "network"
export const containerId = (name: string): string => `container:${name}`
export const mountId = (container: string, index: number): string => `mount:${container}:${index}`
export const volumeId = (id: string): string => `volume:${id}`

interface ServiceFacts {
  /** The names of those that select the Pod. */
  readonly services: readonly string[]
  readonly serviceFault: string
}

/** The network namespace that the containers share: a column beside them, or a strip above them. */
export function networkCard(
  sheet: Sheet,
  { object }: PodDetail,
  { services, serviceFault }: ServiceFacts,
  isStrip: boolean,
): Card {
  const { t, density } = sheet
  const ip = object.pod?.ip || t("views>pod>noIp")
  const selectedBy = services.length > 0 ? t("views>pod>services", { services: services.join(", ") }) : ""
  return {
    id: networkId,
    frame: "card",
    marks: [serviceFault ? "problem" : "tint"],
    isCentred: !isStrip,
    selects: object.key,
    description: sentences(`${t("views>pod>ip")} ${ip}`, t("views>pod>shared"), selectedBy, serviceFault),
    rows: isStrip
      ? [
          row(
            phrase(
              icon("network", 16, "identity"),
              text(t("views>pod>ip"), "muted", density.small),
              text(ip, "name", density.body),
            ),
            ...detailRow(sheet, t("views>pod>shared")),
            ...detailRow(sheet, selectedBy, "label"),
          ),
          problemRow(sheet, serviceFault),
        ]
      : [
          row(phrase(icon("network", 20, "identity"))),
          detailRow(sheet, t("views>pod>ip")),
          row(phrase(text(ip, "name", density.body))),
          detailRow(sheet, t("views>pod>shared")),
          detailRow(sheet, selectedBy, "label"),
          problemRow(sheet, serviceFault),
        ],
  }
}

/** One container with its state, probes and mounts. */
export function containerCard(sheet: Sheet, container: ContainerDetail, pod: string): Card {
  const { t, density } = sheet
  const { name, type, image, look, state, problem, restarts, command, ports, listening, requests, limits, mounts } =
    container
  const kind = t(`views>container>${type}>name`)
  const status = restarts > 0 ? `${state} · ${t("pod>restarts", { count: restarts })}` : state
  const lastRestart = problem ? "" : factText(t, container.lastRestart)
  const facts = present(
    image,
    ...ports,
    requests && t("views>fact>requests", { amounts: requests }),
    limits && t("views>fact>limits", { amounts: limits }),
  ).join(" · ")
  const probes = container.probes.map(({ type: probe, action, passing, streak }) => {
    const outcome = streak
      ? t(passing ? "views>probe>passed" : "views>probe>failed", streak)
      : t(passing ? "views>probe>passing" : "views>probe>failing")
    const result = passing === undefined ? "" : ` · ${outcome}`
    const words = t(`views>probe>${probe}`, { action }) + result
    return { words, look: passing === undefined ? "none" : passing ? "ready" : "notReady" } as const
  })
  const mountText = ({ path, readOnly }: ContainerDetail["mounts"][number]): string =>
    path === "" ? t("views>pod>environment") : t(readOnly ? "views>pod>mountReadOnly" : "views>pod>mount", { path })
  const opened = listening.map(({ port, isLoopback }) =>
    t(isLoopback ? "views>pod>listensLocally" : "views>pod>listens", { port }),
  )
  const left = [
    phrase(text(facts, "reference", density.small)),
    ...present(command && phrase(text(t("views>pod>command"), "muted", density.small), badge(command, "flag"))),
    ...present(opened.length > 0 && phrase(text(opened.join(" · "), "label", density.small))),
    ...probes.map((probe) => statusOf(sheet, probe.look, probe.words)),
  ]
  const right = mounts.map((mount, i): Phrase => ({
    ...atEnd(phrase(badge(mountText(mount), "flag"))),
    anchor: mountId(name, i),
  }))
  return {
    id: containerId(name),
    frame: "card",
    marks: present<Mark>(problem ? "problem" : "strong", type === "init" && "dashed"),
    selects: pod,
    description: sentences(
      `${kind} ${name}: ${status}`,
      lastRestart,
      facts,
      command && `${t("views>pod>command")} ${command}`,
      ...opened,
      ...probes.map(({ words }) => words),
      ...mounts.map((mount) => `${mountText(mount)}: ${mount.volume}`),
      factText(t, problem),
    ),
    rows: [
      row(
        phrase(icon("container", 16, "identity"), text(kind, "muted", density.body), text(name, "name", density.body)),
        atEnd(statusOf(sheet, look, status)),
      ),
      density.level < level.tight ? detailRow(sheet, t(`views>container>${type}>hint`)) : [],
      ...Array.from({ length: Math.max(left.length, right.length) }, (_, i) => row(left[i], right[i])),
      detailRow(sheet, lastRestart, "plain"),
      problemRow(sheet, factText(t, problem)),
    ],
  }
}

export function volumeCard(sheet: Sheet, { id, name, type, source, problem }: VolumeDetail, pod: string): Card {
  const { t, density } = sheet
  const [kind, note] = type === "volume" ? [t("views>pod>volume"), source] : [source, t("views>pod>environment")]
  return {
    id: volumeId(id),
    frame: problem ? "card" : "quiet",
    marks: problem ? ["problem", "dashed"] : [],
    lead: icon(type === "volume" ? "disk" : "key", 18),
    selects: pod,
    description: sentences(`${kind} ${name}`, note, factText(t, problem)),
    rows: [
      row(phrase(text(kind, "muted", density.body), text(name, "name", density.body))),
      detailRow(sheet, note),
      problemRow(sheet, factText(t, problem)),
    ],
  }
}
